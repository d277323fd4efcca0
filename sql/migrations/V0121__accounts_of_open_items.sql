-- rolling: backfill tekil.clearing_open_item
with batch as (
    select distinct i.operation_id from tekil.clearing_open_item i
     where i.operation_id > coalesce($1::uuid, '00000000-0000-0000-0000-000000000000') order by i.operation_id limit 1000),
filled as (
    update tekil.clearing_open_item i set merchant_id = p.merchant_id, account_id = p.collection_account_id
      from batch b join tekil.payment p using (operation_id)
     where i.operation_id = b.operation_id and i.currency = p.currency and p.source <> 'account' and i.kind <> 'conversion' and i.account_id is null)
select (select operation_id::text from batch order by operation_id desc limit 1), (select count(*) from batch)
