-- Every payment, refund and withdrawal, with what its evidence and its resolution depend on. Read it by id.
-- operation and open_id: the operation that it waits for; `hold` is an authorization that could not be canceled when it expired.
-- if_executed and if_not_executed: the action kind that follows from the provider's answer about that operation, or null if none does.
-- is_unfitting: "executed" does not say that the customer has paid.
create or replace view tekil.outcome_subject as
select p.operation_id as id, 'payment' as object, p.operation_id as payment_id, coalesce(o.operation_id, p.operation_id) as open_id,
       coalesce(o.kind, case when s.doubt = 'hold_overdue' or s.reached = 'Authorized' then 'hold'
                             when s.return_url is not null then 'checkout' else 'payment' end) as operation,
       coalesce(p.stage, p.status) as status, p.failure_code, p.version, p.merchant_id, p.provider_id, p.invoice_id as name,
       p.amount_minor, coalesce(p.captured_minor, p.amount_minor) as effective_minor, p.currency,
       coalesce(o.created_at, p.created_at) as sent_at,
       case when o.kind = 'cancellation' then 'resolve_not_charged'
            when s.is_manual and s.reached <> 'Authorized' and s.doubt is distinct from 'amount_mismatch' then
                -- Stripe and iyzico capture and cancel a hold by their own reference for it.
                case when (select v.kind from tekil.provider v where v.provider_id = p.provider_id) not in ('stripe', 'iyzico')
                          or s.return_url is null and coalesce(p.provider_reference, o.provider_reference) is not null
                     then 'resolve_authorized' end
            else 'resolve_charged' end as if_executed,
       case when o.kind is distinct from 'cancellation' then 'resolve_not_charged'
            when s.reached = 'Authorized' then 'resolve_authorized' end as if_not_executed,
       coalesce(o.kind = 'checkout', s.doubt = 'hold_overdue', false) as is_unfitting,
       s.doubt is not distinct from 'amount_mismatch' as has_other_amount
  from tekil.payment p
  left join tekil.staged_payment s on s.payment_id = p.operation_id
  left join tekil.payment_step o on o.payment_id = p.operation_id and o.completed_at is null
union all
select r.refund_id, 'refund', r.operation_id, r.refund_id, 'refund', r.status, r.failure_code, r.version, r.merchant_id, r.provider_id,
       (select p.invoice_id from tekil.payment p where p.operation_id = r.operation_id), r.amount_minor, r.amount_minor, r.currency,
       r.created_at, 'resolve_refunded', 'resolve_not_refunded', false, false
  from tekil.refund r
union all
select w.withdrawal_id, 'withdrawal', null, w.withdrawal_id, 'withdrawal', w.status, w.failure_code, w.version, w.merchant_id, w.provider_id,
       w.reference, w.amount_minor, w.amount_minor, w.currency, coalesce(w.sendable_at, w.created_at), 'resolve_paid', 'resolve_not_paid',
       false, false
  from tekil.withdrawal w;
