-- needs: overview/unknown_staged_payment
-- The Unknown payments, refunds and withdrawals that their provider reports as pending, and from when they need an operator.
-- A failed status inquiry leaves one pending; another amount does not. The time counts from the first report.
-- Each branch has its own join, so that it can start from the smaller side. reported_id may be a payment's step.
create or replace view tekil.pending_operation as
select o.kind, o.id, o.operation_id as reported_id, coalesce(o.pending_reason, o.usual_reason) as reason,
       o.at + coalesce(w.periods ->> o.pending_reason, w.periods ->> o.usual_reason)::interval as overdue_at
  from (select 'payment' as kind, r.operation_id as id, e.operation_id, e.at, e.pending_reason, 'processing' as usual_reason,
               -- Naming both tables delays this lookup until after the join.
               (select p.unknown_reason from tekil.payment p where p.operation_id = coalesce(e.operation_id, r.operation_id)) as cause
          from tekil.idempotency_record r join tekil.provider_report e on e.operation_id = r.operation_id and e.code = 'pending'
         where r.status = 'Unknown' and r.kind = 'payment'
        union all
        select 'payment', u.operation_id, e.operation_id, e.at, e.pending_reason, 'processing', u.unknown_reason
          from tekil.unknown_staged_payment u
          join tekil.provider_report e on e.operation_id = coalesce(u.open_id, u.operation_id) and e.code = 'pending'
         where u.open_id is not null or u.unknown_reason in ('page_overdue', 'pending')
        union all
        select 'refund', f.refund_id, e.operation_id, e.at, e.pending_reason, 'processing', f.unknown_reason
          from tekil.refund f join tekil.provider_report e on e.operation_id = f.refund_id and e.code = 'pending'
         where f.status = 'Unknown'
        union all
        select 'withdrawal', x.withdrawal_id, e.operation_id, e.at, e.pending_reason, 'in_transit', x.unknown_reason
          from tekil.withdrawal x join tekil.provider_report e on e.operation_id = x.withdrawal_id and e.code = 'pending'
         where x.completed_at is null and x.status = 'Unknown') o,
       (select jsonb '{"customer_action":"1 hour", "insufficient_funds":"1 hour", "processing":"24 hours", "review":"72 hours",
                       "credit_approval":"72 hours", "in_transit":"168 hours", "bank_transfer":"168 hours", "bank_debit":"336 hours"}' as periods) w
 where o.cause not in ('not_found', 'amount_mismatch')
   and (select true from tekil.provider_report x where x.operation_id = o.operation_id and x.code <> 'pending' limit 1) is null;
grant select on tekil.pending_operation to tekil_engine;
