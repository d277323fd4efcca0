-- The public URL of the provider named $2, or else of the merchant's default provider. No row if it has none.
select v.public_url
  from tekil.provider v
 where v.public_url is not null
   and case when $2::text is null then v.provider_id = (select m.default_provider_id from tekil.merchant m where m.merchant_id = $1)
            else v.name = $2 end
