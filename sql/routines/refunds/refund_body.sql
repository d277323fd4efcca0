-- needs: refunds/refund_json
-- A refund's JSON, also while it is only claimed.
create or replace function tekil.refund_body(id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce((select tekil.refund_json(f) from tekil.refund f where f.refund_id = id),
                            (select tekil.refund_json(jsonb_populate_record(null::tekil.refund, to_jsonb(r)
                                        || jsonb_build_object('refund_id', id, 'operation_id', r.payment_id, 'reason', r.description)))
                               from tekil.idempotency_record r where r.operation_id = id and r.kind = 'refund')));
end
$$;
revoke all on function tekil.refund_body from public;
grant execute on function tekil.refund_body to tekil_engine;
