-- rolling: backfill tekil.settlement_file_all
with batch as (select f.file_id, f.provider_id from tekil.settlement_file_all f where f.file_id > coalesce($1::bigint, 0) order by f.file_id limit 5),
filled as (
    update tekil.settlement_file_all f
       set has_account_payments = case when v.kind = 'generic' then exists (
               select from tekil.settlement_line_all l
                where l.file_id = f.file_id and (select p.source from tekil.payment p where p.operation_id = l.payment_id) = 'account') else false end
      from batch b join tekil.provider v using (provider_id)
     where f.file_id = b.file_id and f.state = 'imported' and not f.is_posted_whole)
select max(b.file_id)::text, count(*) from batch b
