-- Lets two merchants withdraw, and gives their banks the feature. Once they have a threshold, their settings are the operators'.
with allowed as (
    update tekil.merchant m set withdrawals_allowed = true, approve_above = 5000, daily_limit = 10000
     where m.name in ('market', 'kargo') and m.approve_above is null and not m.withdrawals_allowed
    returning m.default_provider_id)
update tekil.provider v set features = v.features || '{withdraw}'
 where v.provider_id in (select a.default_provider_id from allowed a) and v.name in ('bank', 'oldbank') and 'withdraw' <> all (v.features)
