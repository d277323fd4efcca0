-- needs: withdrawals/withdrawal_json
-- The JSON of a merchant's withdrawal, also while it is only claimed.
create or replace function tekil.withdrawal_body(merchant bigint, id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce((select tekil.withdrawal_json(w) from tekil.withdrawal w where w.withdrawal_id = id and w.merchant_id = merchant),
                            (select tekil.withdrawal_json(jsonb_populate_record(null::tekil.withdrawal,
                                        to_jsonb(r) || jsonb_build_object('withdrawal_id', id, 'reference', r.invoice_id)))
                               from tekil.idempotency_record r where r.operation_id = id and r.merchant_id = merchant and r.kind = 'withdrawal')));
end
$$;
revoke all on function tekil.withdrawal_body from public;
grant execute on function tekil.withdrawal_body to tekil_engine;
