-- The refunds, withdrawals, authorizations, captures and cancellations that are due to be sent.
select o.id, o.payment, v.name, o.amount_minor, o.currency, o.destination, o.kind, o.invoice
  from (select r.refund_id as id, r.operation_id::text as payment, r.provider_id, r.amount_minor, r.currency, '' as destination,
               'refund' as kind, '' as invoice, r.created_at
          from tekil.refund r where r.status = 'Processing'
        union all
        select w.withdrawal_id, '', w.provider_id, w.amount_minor, w.currency, w.destination, 'withdrawal', '', w.created_at
          from tekil.withdrawal w where w.status = 'Processing' and w.sendable_at is not null
        union all
        select s.operation_id, case s.kind when 'authorization' then '' else s.payment_id::text end, s.provider_id, s.amount_minor, s.currency,
               '', s.kind, p.invoice_id, s.created_at
          from tekil.payment_step s join tekil.payment p on p.operation_id = s.payment_id where s.status = 'Processing') o
  join tekil.provider v on v.provider_id = o.provider_id order by o.created_at
