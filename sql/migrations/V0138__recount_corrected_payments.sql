-- rolling: backfill tekil.correction
-- Logs the payments that were corrected earlier as late changes, for Insights and the payment filters.
with batch as (
    select distinct c.object_id from tekil.correction c
     where c.object_id > coalesce($1::uuid, '00000000-0000-0000-0000-000000000000') order by c.object_id limit 1000),
logged as (
    insert into tekil.insight_change (sign, operation_id, created_at, merchant_id, provider_id, currency, status,
        charged_minor, refunded_minor)
    select 0, p.operation_id, p.created_at, p.merchant_id, p.provider_id, p.currency, p.status, 0, 0
      from batch b join tekil.payment p on p.operation_id = b.object_id
    returning created_at),
segments as (
    insert into tekil.payment_segment_change (created_at) select l.created_at from logged l)
select (select b.object_id::text from batch b order by b.object_id desc limit 1), (select count(*) from batch)
