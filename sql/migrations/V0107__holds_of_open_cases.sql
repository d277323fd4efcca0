-- rolling: backfill tekil.reconciliation_case
with batch as (select c.case_id from tekil.reconciliation_case c where c.case_id > coalesce($1::bigint, 0) order by c.case_id limit 100)
select max(b.case_id)::text, count(tekil.adopt_case(b.case_id)) from batch b
