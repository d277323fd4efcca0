-- The paths of the state machine that were taken in the last minute.
select f.source, f.target, f.times, f.is_exact from console.key_flow() f
