-- Starts a merchant's refund for the engine $1: of the payment with the tag $2, or else of a payment between $3 and $4.
select count(tekil.start_merchant_refund(r.merchant_id, 'refund-' || r.invoice_id, gen_random_uuid(), r.operation_id,
           r.amount_minor / (1 + r.number % 3 / 2), 'Returned goods', 1::smallint, sha256(uuid_send(r.operation_id)), $1::uuid))
  from (select p.* from plan p join tekil.payment x on x.operation_id = p.operation_id and x.status = 'Completed'
         where p.tag = $2::text or p.tag is null and p.at >= $3::timestamptz and p.at < $4::timestamptz
         order by hashint4(p.number) limit 1) r
