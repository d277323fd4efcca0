-- What tekil.rewrite_refund needs to write a refund again.
create or replace function tekil.refund_snapshot(id uuid) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select jsonb_build_object('refund', to_jsonb(f), 'hashVersion', r.hash_version, 'hash', encode(r.request_hash, 'hex'))
      from tekil.refund f left join tekil.idempotency_record r on r.operation_id = f.refund_id
     where f.refund_id = id
$$;
revoke all on function tekil.refund_snapshot(uuid) from public;
grant execute on function tekil.refund_snapshot(uuid) to tekil_engine;
