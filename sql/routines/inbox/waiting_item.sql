-- needs: overview/open_withdrawal overview/unknown_staged_payment console/inbox/waiting_tasks console/inbox/unresolved_minor
-- Everything that waits for an operator, with only the columns that are cheap to read. record_id is set for the kinds of console.record.
-- Two conditions only choose indexes: isfinite lets a count read idempotency_record_unknown alone, and a cause reads payment_unknown_reason.
create or replace view tekil.waiting_item as
select 'payment' as kind, r.operation_id::text as object_id, r.operation_id as record_id, r.operation_id as payment_id, 'Unknown' as status,
       r.created_at as opened_at, r.amount_minor, r.currency, r.provider_id, r.merchant_id, r.invoice_id as reference,
       r.idempotency_key collate "default" as idempotency_key,
       (select p.unknown_reason from tekil.payment p where p.operation_id = r.operation_id and p.unknown_reason is not null) as cause
  from tekil.idempotency_record r where r.status = 'Unknown' and r.kind = 'payment' and isfinite(r.created_at)
   and r.operation_id not in (select n.id from tekil.pending_operation n where n.kind = 'payment' and n.overdue_at > statement_timestamp())
union all
select 'payment', u.operation_id::text, u.operation_id, u.operation_id, 'Unknown'::text, u.since, u.amount_minor, u.currency, u.provider_id,
       u.merchant_id, u.invoice_id, u.idempotency_key collate "default",
       (select p.unknown_reason from tekil.payment p where p.operation_id = u.operation_id)
  from tekil.unknown_staged_payment u
 where u.operation_id not in (select n.id from tekil.pending_operation n where n.kind = 'payment' and n.overdue_at > statement_timestamp())
union all
select 'refund', f.refund_id::text, f.refund_id, f.operation_id, f.status, f.created_at, f.amount_minor, f.currency, f.provider_id,
       f.merchant_id, (select p.invoice_id from tekil.payment p where p.operation_id = f.operation_id), f.merchant_key collate "default",
       f.unknown_reason
  from tekil.refund f where f.status = 'Unknown'
   and f.refund_id not in (select n.id from tekil.pending_operation n where n.kind = 'refund' and n.overdue_at > statement_timestamp())
union all
select 'withdrawal', w.withdrawal_id::text, w.withdrawal_id, null::uuid, w.status, w.created_at, w.amount_minor, w.currency, w.provider_id,
       w.merchant_id, w.reference, w.idempotency_key, w.unknown_reason
  from tekil.open_withdrawal o
 cross join lateral (select * from tekil.withdrawal x where x.withdrawal_id = o.withdrawal_id offset 0) w
 where o.status = 'Unknown' and (not o.is_in_transit or o.alarm_at <= statement_timestamp())
union all
select 'dispute', d.dispute_id::text, d.dispute_id, d.operation_id, d.status, d.opened_at, d.amount_minor, d.currency, d.provider_id,
       p.merchant_id, p.invoice_id, null::text, d.reason
  from tekil.dispute d
 cross join lateral (select * from tekil.payment x where x.operation_id = d.operation_id offset 0) p
 where d.status = 'open'
union all
select k.kind, t.object_id, null::uuid, t.payment_id, t.status, t.opened_at,
       case when t.cause like 'resolve\_many%' and t.currency is not null then console.unresolved_minor(t.object_id::uuid) else t.amount_minor end,
       t.currency, t.provider_id, t.merchant_id, t.reference, null::text, t.cause
  from unnest('{case,request,payout,file,suggestion,message}'::text[]) k (kind) -- a filter by kind skips the others
 cross join lateral console.waiting_tasks(k.kind) t;
