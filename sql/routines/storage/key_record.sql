-- The record of a key, if it has one. Live records and tombstones have separate indexes, so a plain search by key can use neither.
-- It has no SET clause, so that statements inline it. Its body is text, so that * follows the table's new columns.
create or replace function tekil.key_record(merchant bigint, key text) returns setof tekil.idempotency_record
    language sql stable
as $$
    select * from tekil.idempotency_record r
     where r.merchant_id operator(pg_catalog.=) merchant and r.idempotency_key operator(pg_catalog.=) key and r.shrunk_at is null
    union all
    select * from tekil.idempotency_record r
     where r.merchant_id operator(pg_catalog.=) merchant and r.idempotency_key operator(pg_catalog.=) key and r.shrunk_at is not null
    limit 1
$$;
revoke all on function tekil.key_record from public;
grant execute on function tekil.key_record to tekil_engine;
