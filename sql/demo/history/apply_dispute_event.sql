-- Applies the event $1 as the engine $2.
select tekil.apply_dispute_event($1::bigint, $2::uuid)
