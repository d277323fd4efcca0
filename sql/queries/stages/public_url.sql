-- Where customers return to: the public URL of the named provider, or else of the merchant's default provider, or else
-- the origin at which the merchant reached the engine. In a named cell, the path routes to that cell.
-- parameters: merchant[] provider[] origin[]
select coalesce(nullif(coalesce(v.public_url, i.origin), '') || coalesce((select '/cells/' || c.name from tekil.cell c), ''), '') as url
  from unnest(:merchant::bigint[], :provider::text[], :origin::text[]) with ordinality i (merchant, provider, origin)
  left join tekil.provider v on v.provider_id = case when i.provider is null
       then (select m.default_provider_id from tekil.merchant m where m.merchant_id = i.merchant)
       else (select n.provider_id from tekil.provider n where n.name = i.provider) end
 order by i.ordinality
