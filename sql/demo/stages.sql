-- The demo's two-step payments.

-- name: enable
-- Gives the provider $1 authorizations and checkouts. The old bank's circuit breaker opens late, so that the outage
-- scenario leaves enough Unknown payments to raise their alarm.
with old_bank as (update tekil.provider v set breaker_failures = 20 where v.name = 'oldbank')
update tekil.provider v set features = '{authorize,checkout}' where v.name = $1 and v.features = '{}'

-- name: allow_withdrawals
-- Lets two merchants withdraw, and gives their banks the feature. Once they have a threshold, their settings are the operators'.
with allowed as (
    update tekil.merchant m set withdrawals_allowed = true, approve_above = 5000, daily_limit = 10000
     where m.name in ('market', 'kargo') and m.approve_above is null and not m.withdrawals_allowed
    returning m.default_provider_id)
update tekil.provider v set features = v.features || '{withdraw}'
 where v.provider_id in (select a.default_provider_id from allowed a) and v.name in ('bank', 'oldbank') and 'withdraw' <> all (v.features)
