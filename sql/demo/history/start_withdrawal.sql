-- Starts, for the engine $1, a withdrawal of the merchant $2 with the reference $3: $4 kuruş to the destination $5. Returns its id.
select c.operation_id
  from tekil.merchant m,
       tekil.claim_keys(array[row (m.merchant_id, m.name || '-' || $3::text, gen_random_uuid(), 'withdrawal', null, 1,
           sha256(convert_to($3::text, 'UTF8')), null, m.default_provider_id, null, 'withdrawal', $3::text, false, $4::bigint, 'TRY',
           'Weekly proceeds', null, null, null, null, $5::text, null)::tekil.claim_row], $1::uuid, '30 seconds') c,
       tekil.accept_claims(false, array[c.operation_id], '{1}', $1::uuid)
 where m.name = $2::text
