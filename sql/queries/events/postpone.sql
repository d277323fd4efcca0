-- Ends the leases of events without counting the try. With a maximum age, older events are left as they are.
-- parameters: event[] pause max_age
update tekil.provider_event e set next_at = clock_timestamp() + :pause::interval, tries = e.tries - 1
 where e.event_id = any (:event::bigint[]) and (e.received_at > clock_timestamp() - :max_age::interval) is not false
