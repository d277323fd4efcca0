-- The request that is open for a record, if any. A withdrawal's approval has the withdrawal's id.
select r.request_id::text, r.kind, r.object_id, r.state, r.version, r.effect_hash, r.object_version, r.amount_minor, r.currency,
       r.exponent, r.requested_by, r.is_mine, r.may_decide, r.created_us, r.expires_us, r.ended_us, r.deciders_needed, r.approvals,
       r.invoice_id, r.merchant, r.provider, r.account_id, r.collection_account_id, r.payment_minor, r.about::text
  from console.action_request r
 where r.request_id = any (array(select q.request_id from console.payment_request q where q.operation_id = :operation_id::uuid and q.is_open)
                           || array(select (i.details ->> 'request_id')::uuid from console.inbox i
                                     where i.record_id = :operation_id::uuid and i.kind <> 'payment')
                           || :operation_id::uuid)
   and r.is_open
 order by r.created_at desc limit 1
