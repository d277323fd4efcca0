-- Lets the merchants in $1 debit the accounts in $2.
insert into tekil.merchant_account (merchant_id, account_id)
select m.merchant_id, a.account_id from tekil.merchant m cross join unnest($2::bigint[]) a (account_id)
 where m.name = any ($1::text[])
on conflict do nothing
