-- The merchant API's accounts and wallets.

-- name: wallets
-- A page of the wallets that a merchant has for the customer $4, like accounts.balances.
select j.body, j.account_id::text
  from (select) one
  left join tekil.accounts_json($1, array(
           select a.account_id from (select x.account_id from tekil.account x where x.is_wallet and x.owner_name = $4 offset 0) a
            where a.account_id > coalesce($2::bigint, 0)
              and (select true from tekil.merchant_account g where g.merchant_id = $1 and g.account_id = a.account_id)
            order by a.account_id limit $3)) j on true
 order by j.place

-- name: entries
-- A page of $6 entries of the merchant $1's account $2, with the filters $3, after the entry ($4, $5).
select e.body, e.cursor from tekil.entries_json($1, $2, $3::jsonb, $4::uuid, $5::smallint, $6::int) e

-- name: period_report
-- The merchant $1's report of the days in the filters $2, as JSON.
select tekil.period_report_json($1, ($2::jsonb ->> 'from')::date, ($2::jsonb ->> 'to')::date)

-- name: balances
-- A page of a merchant's accounts as JSON with their cursors, after the account $2: its collection accounts, then those that are
-- granted to it, each by id. An empty page is one row of nulls.
with after as (
    select coalesce($2::bigint, 0) as account_id,
           $2::bigint is null or exists (select from tekil.account a where a.account_id = $2 and a.collection_of = $1) as is_collection),
listed as (
    select 1 as part, a.account_id from tekil.account a, after s where a.collection_of = $1 and s.is_collection and a.account_id > s.account_id
    union all
    (select 2, g.account_id from tekil.merchant_account g
      cross join lateral (select x.kind, x.collection_of from tekil.account x where x.account_id = g.account_id offset 0) a
      where g.merchant_id = $1 and g.account_id > (select case when s.is_collection then 0 else s.account_id end from after s)
        and a.kind <> 'system' and a.collection_of is distinct from $1
      order by g.account_id limit $3)
    order by 1, 2 limit $3)
select j.body, j.account_id::text
  from (select) one
  left join tekil.accounts_json($1, array(select l.account_id from listed l order by l.part, l.account_id)) j on true
 order by j.place

-- name: look_up
-- An account that this merchant may use, as JSON; null for any other.
select tekil.account_json($1, $2)

-- name: open
-- Opens a wallet, once per idempotency key. See tekil.open_wallet.
select outcome, body, wallet from tekil.open_wallet($1, $2, $3, $4::smallint, $5::bytea, $6, $7, $8)
