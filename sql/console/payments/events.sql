-- The history of a payment's key, oldest first.
select e.kind, e.facts::text, e.at_us, e.operation_id::text, i.program, e.idempotency_key, e.merchant_name
  from console.payment p
 cross join lateral console.key_requests(p.merchant_id, p.idempotency_key) e
  left join console.engine_instance i on i.instance_id = e.instance_id
 where p.operation_id = :operation_id::uuid
 order by e.at_us, e.event_id
