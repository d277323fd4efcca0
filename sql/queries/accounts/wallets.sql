-- A page of the wallets that a merchant has for the customer $4, like accounts.balances.
select tekil.account_json($1, l.account_id), l.account_id::text
  from (select) one
  left join (select a.account_id from (select x.account_id from tekil.account x where x.is_wallet and x.owner_name = $4 offset 0) a
              where a.account_id > coalesce($2::bigint, 0)
                and (select true from tekil.merchant_account g where g.merchant_id = $1 and g.account_id = a.account_id)
              order by a.account_id limit $3) l on true
 order by l.account_id
