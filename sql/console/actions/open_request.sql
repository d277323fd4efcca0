-- The request that is open for a payment, if any.
select r.request_id::text, r.kind, r.object_id, r.state, r.version, r.effect_hash, r.object_version, r.amount_minor, r.currency,
       r.exponent, r.requested_by, r.is_mine, r.may_decide, r.created_us, r.expires_us, r.ended_us, r.deciders_needed, r.approvals,
       r.invoice_id, r.merchant, r.provider, r.account_id, r.collection_account_id, r.payment_minor, r.about::text
  from console.action_request r
 where r.request_id = any (array(select q.request_id from console.payment_request q where q.operation_id = :operation_id::uuid and q.is_open))
 order by r.created_at desc limit 1
