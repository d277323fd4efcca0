-- The demo's customers.

-- name: grant
-- Lets the merchants in $1 debit the accounts in $2.
insert into tekil.merchant_account (merchant_id, account_id)
select m.merchant_id, a.account_id from tekil.merchant m cross join unnest($2::bigint[]) a (account_id)
 where m.name = any ($1::text[])
on conflict do nothing

-- name: pay_salary
-- Credits the account $1 with $2.
select tekil.fund_account(gen_random_uuid(), $1::bigint, $2::bigint, 'demo')

-- name: low
-- The accounts of $1 that hold less than twenty of their typical payments ($2), each with its salary.
select c.account_id, c.typical_minor * (40 + c.account_id * 7 % 60)
  from unnest($1::bigint[], $2::bigint[]) c (account_id, typical_minor)
  join tekil.account_balance b on b.account_id = c.account_id
 where b.available_minor < 20 * c.typical_minor

-- name: open_one
-- Opens a lira account that holds $2 kuruş, and lets the merchant $1 debit it. Returns its number.
with opened as materialized (select tekil.open_account('TRY', 'Test customer', 'customer') as account_id),
funded as materialized (select o.account_id, tekil.fund_account(gen_random_uuid(), o.account_id, $2::bigint, 'demo') from opened o)
insert into tekil.merchant_account (merchant_id, account_id)
select m.merchant_id, f.account_id from tekil.merchant m, funded f where m.name = $1::text
returning account_id

-- name: open
-- Opens and funds the customers' accounts. Each funding's id follows from the customer's index, which is how they are found again.
with opened as materialized (
    select tekil.open_account(c.currency, c.name, 'customer') as account_id, c.balance_minor, c.place - 1 as index
      from unnest($1::text[], $2::text[], $3::bigint[]) with ordinality c (name, currency, balance_minor, place))
select count(tekil.fund_account(md5('demo customer ' || o.index)::uuid, o.account_id, o.balance_minor, 'demo')) from opened o
