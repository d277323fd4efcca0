-- Accepts claims, and opens the first attempt of those with a request body. See tekil.accept_claims.
-- Full refunds first get their amounts. The accept reads that result only so that it runs second.
-- parameters: id[] epoch[] instance announce body[] provider_version[] lease margin only_payments full_refunds
select a.operation_id, a.outcome, a.first_operation_id, a.response_status, a.response_body, a.send_before, a.remaining_us,
       a.payment_reference, (f.amounts ->> a.operation_id::text)::bigint as full_refund_minor
  from tekil.size_full_refunds(:id, :epoch, nullif(:full_refunds::uuid[], '{}')) f (amounts),
       tekil.accept_claims(:only_payments and f.amounts is null, :id, :epoch, :instance, :announce, :body, :provider_version,
                           :lease, :margin) a
