-- The settings of a checkout's provider: the named one, or else the merchant's default and then its fallback, if that can be used.
-- Customers return to a provider's public URL, or else to the origin at which the merchant reached the engine. In a named cell, the
-- path routes to that cell.
-- parameters: merchant[] provider[] origin[] is_manual[]
select v.provider_id, v.name, v.kind, nullif(coalesce(v.public_url, i.origin), '') || c.path as url, v.payment_methods,
       f.provider_id, f.name, f.kind, nullif(coalesce(f.public_url, i.origin), '') || c.path as fallback_url, f.payment_methods
  from unnest(:merchant::bigint[], :provider::text[], :origin::text[], :is_manual::boolean[]) with ordinality i (merchant, provider, origin, is_manual)
 cross join (select coalesce((select '/cells/' || x.name from tekil.cell x), '') as path) c
  left join tekil.merchant m on m.merchant_id = i.merchant and i.provider is null
  left join tekil.provider v on v.provider_id = coalesce(m.default_provider_id, (select n.provider_id from tekil.provider n where n.name = i.provider))
  left join tekil.provider f on f.provider_id = m.fallback_provider_id and v.provider_id is not null and not f.disabled
        and (f.kind <> 'generic' or 'checkout' = any (f.features) and (not i.is_manual or 'authorize' = any (f.features)))
        and tekil.may_use_provider(i.merchant, f.provider_id)
 order by i.ordinality
