-- Where customers return to: the public URL of the provider named $2, or else of the merchant's default provider, or else
-- the address $3 at which the merchant reached the engine. In a named cell, the path routes to that cell.
select coalesce(nullif(coalesce(
           (select v.public_url from tekil.provider v
             where case when $2::text is null
                        then v.provider_id = (select m.default_provider_id from tekil.merchant m where m.merchant_id = $1)
                        else v.name = $2 end), $3::text), '')
       || coalesce((select '/cells/' || c.name from tekil.cell c), ''), '')
