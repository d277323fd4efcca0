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
-- A page of an account's entries as JSON with their cursors, newest first, after the entry ($3, $4). No row: the account is not
-- this merchant's, or the cursor is not the account's. An empty page is one row of nulls.
select e.body, e.cursor
  from tekil.usable_account g
  join tekil.account a on a.account_id = g.account_id
  join tekil.currency c on c.code = a.currency
  left join tekil.ledger_entry s on s.transaction_id = $3::uuid and s.line = $4::smallint and s.account_id = a.account_id
  left join lateral (
       select '{"transactionId":"' || x.transaction_id || '","kind":"' || t.kind
                  || '","amount":"' || tekil.amount_text(x.amount_minor, c.exponent) || '","currency":"' || x.currency
                  -- Several merchants may share an account, and each sees only its own operations.
                  || '","operationId":' || coalesce((select '"' || p.operation_id || '"' from tekil.payment p
                                                      where p.operation_id = t.operation_id and p.merchant_id = g.merchant_id), 'null')
                  || concat(case when t.kind = 'transfer' then (
                                select case m.merchant_id when g.merchant_id then ',"transferId":"' || m.transfer_id || '"' end
                                  from tekil.merchant_transfer m where m.transfer_id = x.transaction_id) end,
                            case when t.operation_id is null then (
                                select ',"withdrawalId":"' || n.withdrawal_id || '"' from tekil.withdrawal_posting n
                                 where n.transaction_id = x.transaction_id
                                   and (select w.merchant_id from tekil.withdrawal w where w.withdrawal_id = n.withdrawal_id) = g.merchant_id) end)
                  || ',"postedAt":"' || tekil.utc_text(x.posted_at) || '"}' as body,
              x.transaction_id || '.' || x.line as cursor, x.posted_at, x.transaction_id, x.line
         from tekil.ledger_entry x join tekil.ledger_transaction t on t.transaction_id = x.transaction_id
        where x.account_id = a.account_id
          and (x.posted_at, x.transaction_id, x.line) < (coalesce(s.posted_at, 'infinity'), s.transaction_id, s.line)
        order by x.posted_at desc, x.transaction_id desc, x.line desc limit $5) e on true
 where g.merchant_id = $1 and g.account_id = $2 and ($3::uuid is null or s.line is not null)
 order by e.posted_at desc, e.transaction_id desc, e.line desc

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
