-- Postpones an event whose operation is not visible, during the first two seconds after it arrived.
update tekil.provider_event e set next_at = clock_timestamp() + interval '0.2 seconds', tries = e.tries - 1
 where e.event_id = $1 and e.received_at > clock_timestamp() - interval '2 seconds'
