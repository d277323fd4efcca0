-- The history of a record, oldest first.
select e.kind, e.facts::text, e.at_us, e.operation_id::text, i.program, e.idempotency_key, e.merchant_name
  from console.record_history(:operation_id::uuid) e
  left join console.engine_instance i on i.instance_id = e.instance_id
 order by e.at_us, e.event_id
