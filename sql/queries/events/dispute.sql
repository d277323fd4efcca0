-- Applies an event about a dispute. See tekil.apply_dispute_event.
select tekil.apply_dispute_event($1, $2)
