-- What else was asked for of the same payment or withdrawal, the newest first.
select o.request_id::text, o.kind, o.object_id, o.state, o.version, o.effect_hash, o.object_version, o.amount_minor, o.currency,
       o.exponent, o.requested_by, o.is_mine, o.may_decide, o.created_us, o.expires_us, o.ended_us, o.deciders_needed, o.approvals,
       o.invoice_id, o.merchant, o.provider, o.account_id, o.collection_account_id, o.payment_minor, o.about::text
  from console.action_request r
 cross join lateral (select * from console.action_request x
                      where x.request_id = any (array(select q.request_id from console.payment_request q where q.operation_id = r.operation_id))
                     union all
                     select * from console.action_request x
                      where x.kind in ('send_withdrawal', 'resolve_paid', 'resolve_not_paid') and x.object_id = r.withdrawal_id::text offset 0) o
 where r.request_id = :request_id::uuid and o.request_id <> r.request_id
 order by o.created_at desc, o.request_id desc limit 10
