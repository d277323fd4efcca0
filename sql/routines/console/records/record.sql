-- needs: console/people/reads_customers console/records/payment_summary
-- Every payment, refund, transfer, withdrawal and dispute, by (created_at, record_id) within one kind. `reference` is the invoice, or
-- a transfer's or withdrawal's own. Each branch reads one table without a join, so that a list keeps that table's index.
create view console.record as
select x.kind, x.record_id, x.payment_id, x.status, x.shown_status, x.amount_minor, x.requested_minor, x.currency, c.exponent,
       x.reference, x.idempotency_key, x.merchant_id, m.name as merchant, v.name as provider, x.provider_reference, x.account_id,
       x.to_account_id, x.failure_code, x.unknown_reason, x.reason,
       case when (select console.reads_customers()) then x.destination else '•••' || right(x.destination, 2) end as destination,
       case when (select console.reads_customers()) then x.description end as description,
       x.created_at, (extract(epoch from x.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from x.completed_at) * 1000000)::bigint as completed_us,
       (extract(epoch from x.returned_at) * 1000000)::bigint as returned_us,
       (extract(epoch from x.deadline_at) * 1000000)::bigint as deadline_us
  from (select 'payment' as kind, p.operation_id as record_id, p.operation_id as payment_id, coalesce(p.stage, p.status) as status,
               console.payment_summary(p.operation_id) ->> 'shown_status' as shown_status,
               (console.payment_summary(p.operation_id) ->> 'amount_minor')::bigint as amount_minor, p.amount_minor as requested_minor,
               p.currency, p.invoice_id as reference, p.idempotency_key collate "default" as idempotency_key, p.merchant_id, p.provider_id,
               p.provider_reference, p.account_id, p.collection_account_id as to_account_id,
               coalesce(p.decline_code, p.failure_code) as failure_code, p.unknown_reason, null::text as reason, null::text as destination,
               p.description, p.created_at, p.completed_at, null::timestamptz as returned_at, null::timestamptz as deadline_at
          from tekil.payment p
        union all
        select 'refund', f.refund_id, f.operation_id, f.status,
               case when f.status <> 'Failed' and f.reversed_at is null then f.status
                    when (select k.outcome from tekil.correction k where k.object_id = f.refund_id order by k.sequence desc limit 1) = 'Completed'
                        then 'CorrectedCompleted' else 'Failed' end,
               coalesce((select k.amount_minor from tekil.correction k where k.object_id = f.refund_id order by k.sequence desc limit 1), f.amount_minor),
               f.amount_minor, f.currency, (select p.invoice_id from tekil.payment p where p.operation_id = f.operation_id),
               f.merchant_key collate "default", f.merchant_id, f.provider_id, f.provider_reference, f.account_id,
               (select p.account_id from tekil.payment p where p.operation_id = f.operation_id),
               case when f.reversed_at is null then coalesce(f.decline_code, f.failure_code) else 'refund_reversed' end, f.unknown_reason,
               null::text, null::text, f.reason, f.created_at, f.completed_at, f.reversed_at, null::timestamptz
          from tekil.refund f
        union all
        select 'transfer', t.transfer_id, null::uuid, t.status, t.status, t.amount_minor, t.amount_minor, t.currency, t.reference,
               t.idempotency_key, t.merchant_id, null::bigint, null::text, t.from_account_id, t.to_account_id,
               case t.status when 'Failed' then 'insufficient_funds' end, null::text, null::text, null::text, t.description, t.created_at,
               t.created_at, null::timestamptz, null::timestamptz
          from tekil.merchant_transfer t
        union all
        select 'withdrawal', w.withdrawal_id, null::uuid, w.status,
               case when w.approval = 'pending' then 'AwaitingApproval'
                    when w.status = 'Completed' and w.returned_at is not null then 'Returned'
                    else coalesce((select case when k.outcome in (w.status, 'Returned') then k.outcome else 'Corrected' || k.outcome end
                                     from tekil.correction k where k.object_id = w.withdrawal_id order by k.sequence desc limit 1), w.status) end,
               coalesce((select k.amount_minor from tekil.correction k where k.object_id = w.withdrawal_id order by k.sequence desc limit 1), w.amount_minor),
               w.amount_minor, w.currency, w.reference, w.idempotency_key, w.merchant_id, w.provider_id, w.provider_reference,
               w.account_id, null::bigint, coalesce(w.decline_code, w.failure_code), w.unknown_reason, w.return_code, w.destination,
               w.description, w.created_at, w.completed_at, w.returned_at, null::timestamptz
          from tekil.withdrawal w
        union all
        select 'dispute', d.dispute_id, d.operation_id, d.status,
               case when d.status = 'open' and d.is_answered then 'UnderReview'
                    when d.status = 'open' and d.is_inquiry then 'Inquiry'
                    when d.status = 'won' and d.is_inquiry then 'Closed' else initcap(d.status collate "C") collate "default" end,
               d.amount_minor, d.amount_minor, d.currency, (select p.invoice_id from tekil.payment p where p.operation_id = d.operation_id),
               null::text, (select p.merchant_id from tekil.payment p where p.operation_id = d.operation_id), d.provider_id, d.reference,
               (select p.collection_account_id from tekil.payment p where p.operation_id = d.operation_id), null::bigint, null::text,
               null::text, d.reason, null::text, null::text, d.opened_at, d.closed_at, null::timestamptz, d.evidence_due_at
          from tekil.dispute d) x
  join tekil.merchant m on m.merchant_id = x.merchant_id
  join tekil.currency c on c.code = x.currency
  left join tekil.provider v on v.provider_id = x.provider_id;
grant select on console.record to tekil_support, tekil_auditor, tekil_admin;
