-- The latest payments with this value in their metadata or a refund's. An empty name stands for any.
select p.operation_id::text, p.status, p.amount_minor, p.currency, p.exponent, p.created_us, p.invoice_id, p.idempotency_key,
       p.merchant
  from console.payment p
 where p.operation_id = any (array(select m.operation_id from console.payments_with_metadata(nullif(:metadata_name, ''), :metadata) m))
 order by p.created_us desc limit 8
