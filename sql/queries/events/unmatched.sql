-- Applies an event that names no known operation. See tekil.apply_unmatched_event.
select tekil.apply_unmatched_event($1, $2)
