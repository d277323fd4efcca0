-- See tekil.grant_conflict. $1 is the merchant's name.
select kind, other_merchant from tekil.grant_conflict((select m.merchant_id from tekil.merchant m where m.name = $1), $2)
