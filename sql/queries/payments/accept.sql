-- Accepts claimed operations: identity, reservation over the locked balance, payment. See tekil.accept_claims.
select operation_id, outcome, first_operation_id, response_status, response_body
  from tekil.accept_claims(true, $1::uuid[], $2::bigint[], $3::uuid)
