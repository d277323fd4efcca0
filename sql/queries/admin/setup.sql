-- The setup commands.

-- name: change
-- Applies a setup change as the owner. See tekil.change_setup_as.
select tekil.change_setup_as(nullif($7, ''), $1, $2, $3::bigint, $4::jsonb, decode(nullif($5, ''), 'hex'), $6)::text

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

-- name: cell
-- The name of this database's cell. No row if it has none.
select name from tekil.cell

-- name: point_simulated
-- Points the simulated providers at the bank that now runs for them.
update tekil.provider v set base_url = $1 where v.simulated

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
