-- How many of these payments and refunds do not exist.
select count(*) from unnest($1::uuid[]) i (id)
 where not exists (select from tekil.payment p where p.operation_id = i.id)
   and not exists (select from tekil.reconciliation_case_fact f where f.kind = 'claim_in_doubt' and f.subject = i.id)
   and not exists (select from tekil.refund r where r.refund_id = i.id)
