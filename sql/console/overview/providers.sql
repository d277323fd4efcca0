-- The providers' health, those in trouble first.
select p.provider, p.health from console.provider_health p
 order by array_position(array['responding', 'idle', 'disabled'], p.health) nulls first, p.provider
