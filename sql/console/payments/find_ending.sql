-- Payments whose short ID is this, or whose invoice ends so. Only the newest 100,000 are read, because an index for this
-- would slow every payment.
select p.operation_id::text, p.status, p.amount_minor, p.currency, p.exponent, p.created_us, p.invoice_id, p.idempotency_key,
       p.merchant, p.invoice_id ilike :ending
  from console.payment p
 where p.operation_id = any (array(
       select n.operation_id from (select x.operation_id, x.invoice_id from console.payment x order by x.created_at desc limit 100000) n
        where n.invoice_id ilike :ending or right(n.operation_id::text, 8) = :short_id limit 8))
 order by p.created_at desc
