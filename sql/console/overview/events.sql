-- The decisions and the recoveries from outages of a period.
select e.event, floor(extract(epoch from e.at))::bigint, e.name, e.request_id::text, e.kind, e.amount_minor, e.exponent, e.currency,
       e.unknown, e.resolved
  from console.recent_events(to_timestamp(:since::bigint), to_timestamp(:until::bigint)) e
