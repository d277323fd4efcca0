-- The requests under a key at any merchant, oldest first, with the columns of events.sql.
select e.kind, e.facts::text, e.at_us, e.operation_id::text, null, e.idempotency_key, e.merchant_name
  from console.key_requests(null, :key) e
 where e.kind in ('claimed', 'refusal', 'refused', 'replay', 'mismatch', 'duplicate')
 order by e.at_us, e.event_id
