-- Starts a merchant's refund for the engine $1: of the payment with the tag $2, or else of a payment between $3 and $4.
select count(*)
  from (select x.*, p.number from plan p join tekil.payment x on x.operation_id = p.operation_id and x.status = 'Completed'
         where p.tag = $2::text or p.tag is null and p.incident is null and p.at >= $3::timestamptz and p.at < $4::timestamptz
         order by hashint4(p.number) limit 1) r,
       tekil.claim_keys(array[row (r.merchant_id, 'refund-' || r.invoice_id, gen_random_uuid(), 'refund', r.operation_id, 1,
           sha256(uuid_send(r.operation_id)), r.collection_account_id, r.provider_id, null, r.payment_type, r.invoice_id,
           r.invoice_is_number, r.amount_minor / (1 + r.number % 3 / 2), r.currency, 'Returned goods', null, null,
           null, null, null, null)::tekil.claim_row], $1::uuid, '30 seconds') c,
       tekil.accept_claims(false, array[c.operation_id], '{1}', $1::uuid)
