-- The items of the merchants' lists, with the columns that filters compare and the status that the merchant sees.
-- A claim stands for its payment or withdrawal until that is accepted, unless its invoice is already paid.
-- Read it by list and id: the subqueries run only for a filter that needs them.
create or replace view tekil.listed_item as
select 'payments' as list, p.operation_id as id, p.merchant_id, p.created_at, coalesce(p.stage, p.status) as status, p.invoice_id,
       p.customer_id, p.operation_id as payment_id, null as reference, null::bigint[] as account_ids, p.metadata
  from tekil.payment p
union all
select 'payments', r.operation_id, r.merchant_id, r.created_at, r.status, r.invoice_id, r.customer_id, r.operation_id, null, null, r.metadata
  from tekil.idempotency_record r
 where r.completed_at is null and r.kind in ('payment', 'authorization', 'checkout')
   and not exists (select from tekil.payment p where p.operation_id = r.operation_id offset 0)
   and (select (select p.status from tekil.payment p where p.operation_id = b.operation_id) from tekil.business_identity b
         where (b.merchant_id, b.invoice_id, b.payment_type) = (r.merchant_id, r.invoice_id, r.payment_type)) is distinct from 'Completed'
union all
select 'refunds', f.refund_id, case when f.charge_reference is null then f.merchant_id end, f.created_at, f.status,
       (select p.invoice_id from tekil.payment p where p.operation_id = f.operation_id),
       (select p.customer_id from tekil.payment p where p.operation_id = f.operation_id), f.operation_id, null, null, f.metadata
  from tekil.refund f
union all
select 'disputes', d.dispute_id, d.merchant_id, d.opened_at, initcap(d.status),
       (select p.invoice_id from tekil.payment p where p.operation_id = d.operation_id),
       (select p.customer_id from tekil.payment p where p.operation_id = d.operation_id), d.operation_id, null, null, null
  from tekil.dispute d
union all
select 'transfers', t.transfer_id, t.merchant_id, t.created_at, t.status, null, null, null, t.reference,
       array[t.from_account_id, t.to_account_id], t.metadata
  from tekil.merchant_transfer t
union all
select 'withdrawals', w.withdrawal_id, w.merchant_id, w.created_at,
       case when w.status = 'Completed' and w.returned_at is not null then 'Returned' else w.status end, null, null, null, w.reference,
       array[w.account_id], w.metadata
  from tekil.withdrawal w
union all
select 'withdrawals', r.operation_id, r.merchant_id, r.created_at, r.status, null, null, null, r.invoice_id,
       array[coalesce(r.account_id, (select a.account_id from tekil.account a where a.collection_of = r.merchant_id and a.currency = r.currency))],
       r.metadata
  from tekil.idempotency_record r
 where r.completed_at is null and r.kind = 'withdrawal'
   and not exists (select from tekil.withdrawal w where w.withdrawal_id = r.operation_id offset 0);
grant select on tekil.listed_item to tekil_engine;
