-- Accepts claims, and opens the first attempt of those with a request body. See tekil.accept_claims.
-- parameters: id[] epoch[] instance announce body[] provider_version[] lease margin only_payments
select operation_id, outcome, first_operation_id, response_status, response_body, send_before, remaining_us, payment_reference
  from tekil.accept_claims(:only_payments, :id, :epoch, :instance, :announce, :body, :provider_version, :lease, :margin)
