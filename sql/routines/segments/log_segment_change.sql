-- needs: payments/payment_by_key
-- Logs a retry of a payment's key, or a booking that changes what it cost. Like Insights, it skips the payment's first 20 seconds.
create or replace function tekil.log_segment_change() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
begin
    if tg_table_name = 'key_event' then
        insert into tekil.payment_segment_change (created_at)
        select p.created_at
          from (select x.merchant_id, x.created_at from tekil.payment_by_key x where x.idempotency_key = new.idempotency_key offset 0) p
         where p.merchant_id = new.merchant_id and p.created_at < clock_timestamp() - interval '20 seconds';
    else
        insert into tekil.payment_segment_change (created_at) select p.created_at from tekil.payment p where p.operation_id = new.operation_id;
    end if;
    return null;
end
$$;
revoke all on function tekil.log_segment_change from public;
