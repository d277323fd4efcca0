-- The settings that decide which checks apply to a provider.
select v.kind <> 'generic' or 'authorize' = any (v.features), v.kind <> 'generic' or 'checkout' = any (v.features),
       exists (select from tekil.provider_secret s where s.provider_id = v.provider_id and s.events_secret is not null),
       coalesce(v.payment_methods, '')
  from tekil.provider v where v.provider_id = $1
