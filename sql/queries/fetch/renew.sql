-- Extends the lease ($2) of a provider's fetch. No row: it was taken over, or an operator has changed the fetch.
update tekil.settlement_fetch f set leased_until = clock_timestamp() + interval '5 minutes'
 where f.provider_id = $1 and f.lease = $2
returning f.provider_id
