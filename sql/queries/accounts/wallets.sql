-- A page of the wallets that a merchant has for the customer $4, like accounts.balances.
select j.body, j.account_id::text
  from (select) one
  left join tekil.accounts_json($1, array(
           select a.account_id from (select x.account_id from tekil.account x where x.is_wallet and x.owner_name = $4 offset 0) a
            where a.account_id > coalesce($2::bigint, 0)
              and (select true from tekil.merchant_account g where g.merchant_id = $1 and g.account_id = a.account_id)
            order by a.account_id limit $3)) j on true
 order by j.place
