-- Gives the provider $1 authorizations and checkouts. The old bank's circuit breaker opens late, so that the outage
-- scenario leaves enough Unknown payments to raise their alarm.
with old_bank as (update tekil.provider v set breaker_failures = 20 where v.name = 'oldbank')
update tekil.provider v set features = '{authorize,checkout}' where v.name = $1 and v.features = '{}'
