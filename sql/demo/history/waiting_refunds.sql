-- The refunds that are due to be sent.
select r.refund_id, r.operation_id, v.name, r.amount_minor, r.currency
  from tekil.refund r join tekil.provider v on v.provider_id = r.provider_id where r.status = 'Processing' order by r.created_at
