-- The refunds and withdrawals that are due to be sent. A withdrawal has no payment.
select o.id, o.payment, v.name, o.amount_minor, o.currency, o.destination
  from (select r.refund_id as id, r.operation_id::text as payment, r.provider_id, r.amount_minor, r.currency, '' as destination, r.created_at
          from tekil.refund r where r.status = 'Processing'
        union all
        select w.withdrawal_id, '', w.provider_id, w.amount_minor, w.currency, w.destination, w.created_at
          from tekil.withdrawal w where w.status = 'Processing' and w.sendable_at is not null) o
  join tekil.provider v on v.provider_id = o.provider_id order by o.created_at
