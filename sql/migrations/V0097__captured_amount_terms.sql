-- rolling: backfill tekil.staged_payment
-- The payment summaries gain a term for the captured amount. Logging a change makes the job add it.
with batch as (
    select payment_id from tekil.staged_payment
     where payment_id > coalesce($1::uuid, '00000000-0000-0000-0000-000000000000') order by payment_id limit 1000),
logged as (
    insert into tekil.payment_segment_change (created_at)
    select p.created_at from batch b join tekil.payment p on p.operation_id = b.payment_id where p.captured_minor <> p.amount_minor)
select (select payment_id::text from batch order by payment_id desc limit 1), (select count(*) from batch)
