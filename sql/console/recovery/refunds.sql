-- The oldest Unknown refunds, and how many there are in all.
select u.refund_id::text, u.operation_id::text, u.created_us, u.amount_minor, u.currency, u.exponent, u.invoice_id, u.merchant,
       u.provider, u.unknown_reason, u.can_ask, u.due_us, u.request_id::text, count(*) over ()
  from console.unknown_refund u order by u.created_at, u.refund_id limit :limit
