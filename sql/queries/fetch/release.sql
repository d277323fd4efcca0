-- Leaves a step to the next engine.
update tekil.settlement_fetch f set lease = null, leased_until = null where f.provider_id = $1 and f.lease = $2
