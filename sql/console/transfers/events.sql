-- The history of a transfer's or withdrawal's key, oldest first, with the columns of payments/events.sql.
select e.kind, e.facts::text, e.at_us, e.operation_id::text, i.program, e.idempotency_key, e.merchant_name
  from console.movement p
 cross join lateral console.key_requests(p.merchant_id, p.idempotency_key) e
  left join console.engine_instance i on i.instance_id = e.instance_id
 where p.movement_id = :operation_id::uuid
 order by e.at_us, e.event_id
