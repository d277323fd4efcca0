-- The setup commands.

-- name: change
-- Applies a setup change as the owner. See tekil.change_setup_as_owner.
select tekil.change_setup_as_owner($1, $2, $3::bigint, $4::jsonb, decode(nullif($5, ''), 'hex'), $6)::text

-- name: accounts
-- At most $2 accounts after number $1, each as a JSON object.
select jsonb_build_object('accountId', a.account_id, 'kind', a.kind, 'purpose', a.purpose, 'owner', a.owner_name,
           'currency', a.currency, 'status', a.status,
           'available', round(b.available_minor / 10::numeric ^ c.exponent, c.exponent)::text,
           'reserved', round(b.reserved_minor / 10::numeric ^ c.exponent, c.exponent)::text)::text
  from tekil.account a
  join tekil.currency c on c.code = a.currency
 cross join lateral (select x.* from tekil.account_balance x where x.account_id = a.account_id offset 0) b
 where a.account_id > $1::bigint order by a.account_id limit $2::bigint

-- name: add_merchant
-- Adds a merchant with the hash of its API key; its default account, if any, is granted with it.
with account as (select account_id from tekil.account where account_id = $3 and kind <> 'system'
                 union all select null where $3 is null),
     provider as (select provider_id from tekil.provider where name = $4),
     added as (
    insert into tekil.merchant (name, api_key_hash, default_account_id, default_provider_id, amount_limit, rate_per_second)
    select $1, $2::bytea, a.account_id, p.provider_id, $5::numeric, $6::int from account a, provider p
    returning merchant_id, default_account_id),
     granted as (
    insert into tekil.merchant_account (merchant_id, account_id) select merchant_id, default_account_id from added where $3 is not null)
select (select merchant_id from added), exists (select from account), exists (select from provider)

-- name: entries
-- The merchants, providers, webhooks, operators or limits, each as a JSON object.
select e.settings::text from tekil.setup_entry e where e.noun = $1 order by e.id collate "C"

-- name: set_cell
-- Names this database's cell.
insert into tekil.cell (name) values ($1) on conflict (one_row) do update set name = excluded.name

-- name: doubtful_grants
-- One sentence for each grant that awaits a review.
select format('merchant %s can debit account %s, which belongs to %s', m.name, d.account_id,
              coalesce('merchant ' || c.other_merchant, 'another merchant'))
  from tekil.doubtful_grant d join tekil.merchant m using (merchant_id)
 cross join tekil.grant_conflict(d.merchant_id, d.account_id) c
 order by m.name, d.account_id

-- name: demo_accounts
-- The accounts of the demo's $1 customers, each with its index. See sql/demo/customers.sql.
select e.account_id, e.currency, i.index
  from generate_series(0, $1::bigint - 1) i (index)
  join tekil.ledger_entry e on e.transaction_id = md5('demo customer ' || i.index)::uuid and e.amount_minor > 0 order by i.index

-- name: grant_account
-- Lets a merchant debit one more account; granting twice is the same as once.
with merchant as (select merchant_id from tekil.merchant where name = $1),
     account as (select account_id from tekil.account where account_id = $2 and kind <> 'system'),
     granted as (
    insert into tekil.merchant_account (merchant_id, account_id) select m.merchant_id, a.account_id from merchant m, account a
    on conflict do nothing),
     confirmed as (delete from tekil.doubtful_grant d using merchant m where d.merchant_id = m.merchant_id and d.account_id = $2)
select (select merchant_id from merchant), (select account_id from account)

-- name: cell
-- The name of this database's cell. No row if it has none.
select name from tekil.cell

-- name: allow_refunds
-- Lets a merchant ask for refunds itself, or no longer. See tekil.allow_refunds.
select tekil.allow_refunds($1, $2, $3)

-- name: point_simulated
-- Points the simulated providers at the bank that now runs for them.
update tekil.provider v set base_url = $1 where v.simulated

-- name: set_provider_settlement
-- Says how a provider's files are read. See tekil.set_provider_settlement.
select tekil.set_provider_settlement($1, $2, $3::time, $4, $5, make_interval(secs => $6::bigint / 1000.0),
                                     $8::numeric, $9::numeric, $7)

-- name: merchant_by_key
-- The merchants whose API keys hash to these values, and whether each key is read-only. A rotated key counts until its overlap ends.
select m.api_key_hash, m.merchant_id, m.name, m.disabled, coalesce(m.rate_per_second, 0), false
  from tekil.merchant m where m.api_key_hash = any ($1::bytea[])
union all
select k.api_key_hash, m.merchant_id, m.name, m.disabled, coalesce(m.rate_per_second, 0), false
  from tekil.merchant_old_key k join tekil.merchant m on m.merchant_id = k.merchant_id
 where k.api_key_hash = any ($1::bytea[]) and k.expires_at > clock_timestamp()
union all
select k.api_key_hash, m.merchant_id, m.name, m.disabled, coalesce(m.rate_per_second, 0), true
  from tekil.merchant_read_key k join tekil.merchant m on m.merchant_id = k.merchant_id
 where k.api_key_hash = any ($1::bytea[]) and (k.expires_at > clock_timestamp()) is not false

-- name: grant_conflict
-- See tekil.grant_conflict. $1 is the merchant's name.
select kind, other_merchant from tekil.grant_conflict((select m.merchant_id from tekil.merchant m where m.name = $1), $2)

-- name: first_setup
-- Validates or applies the guided setup. See tekil.first_setup.
select tekil.first_setup($1::jsonb, $2, $3)::text

-- name: point_provider
-- Points a provider at another base URL; its row if there is one.
update tekil.provider set base_url = $2 where name = $1 returning provider_id

-- name: local_state
-- Whether the database has no operator yet, whether a provider uses the simulated bank, and whether the last relay
-- published to RabbitMQ.
select not exists (select from tekil.operator), exists (select from tekil.provider v where v.simulated),
       (select i.broker = 'amqp' from tekil.engine_instance i where 'relay' = any (i.roles)
         order by i.started_at desc limit 1) is true

-- name: add_provider
-- Adds a provider; the name is taken once.
insert into tekil.provider (name, base_url, can_idempotent, can_inquiry, timeout_ms, key_window, inquiry_grace, not_found_final, kind)
values ($1, nullif($2, ''), $3, $4, $5, make_interval(secs => $6::bigint / 1000.0), make_interval(secs => $7::bigint / 1000.0), $8, $9)
returning provider_id
