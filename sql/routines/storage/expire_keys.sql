-- Shrinks up to `most` expired records to tombstones, which keep the hash, or deletes them if they are expired tombstones.
-- It skips open records, those with an open case and locked ones. Day partitions are left to tekil.rotate_key_days.
create or replace function tekil.expire_keys(most bigint, out shrunk bigint, out deleted bigint)
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    execute format($sql$
        with due as (
            select r.operation_id, r.merchant_id, r.idempotency_key, r.shrunk_at is not null as is_tombstone
              from tekil.%1$I r
             where r.status in ('Completed', 'Failed') and r.expires_at < now()
               and not exists (select from tekil.reconciliation_case c where c.operation_id = r.operation_id and c.state = 'open')
             order by r.expires_at limit $1 for update of r skip locked),
        shrunk as (
            update tekil.%1$I r
               set shrunk_at = clock_timestamp(), expires_at = clock_timestamp() + m.tombstone_retention, response_status = null,
                   response_body = null, description = null, customer_id = null, payment_method = null
              from due d join tekil.merchant m on m.merchant_id = d.merchant_id
             where not d.is_tombstone and (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
            returning 1),
        gone as (
            delete from tekil.%1$I r using due d
             where d.is_tombstone and (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
            returning 1)
        select (select count(*) from shrunk), (select count(*) from gone)
        $sql$, (select case s.key_profile when 'time' then 'idempotency_record_other' else 'idempotency_record' end from tekil.storage s))
       into shrunk, deleted using most;
end
$$;
revoke all on function tekil.expire_keys(bigint) from public;
grant execute on function tekil.expire_keys(bigint) to tekil_engine;
