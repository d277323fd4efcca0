-- Data for the console's benchmark.

-- name: keys
-- Keys of $1 payments, spread over the time in which there are any.
select p.idempotency_key
  from (select min(created_at) as first, max(created_at) as last from tekil.payment) t
 cross join generate_series(1, $1::int) n
 cross join lateral (select p.idempotency_key from tekil.payment p
                      where p.created_at >= t.first + (t.last - t.first) * ((n - 0.5) / $1::int)
                      order by p.created_at, p.operation_id limit 1) p
 order by n

-- name: filters
-- Filters with the values of the oldest payment, which are the furthest from the start of the list.
select f.filter
  from (select * from tekil.payment order by created_at limit 1) p
  join tekil.merchant m on m.merchant_id = p.merchant_id
  join tekil.provider v on v.provider_id = p.provider_id,
       to_char(p.created_at, 'YYYY-MM-DD') d (day),
       unnest(array['id:' || p.operation_id, 'key:' || p.idempotency_key, 'key:' || left(p.idempotency_key, 2) || '*',
                    'key:' || left(p.idempotency_key, 4) || '*', 'key:' || left(p.idempotency_key, 6) || '*', 'invoice:' || p.invoice_id,
                    'invoice:' || left(p.invoice_id, 1) || '*', 'invoice:' || left(p.invoice_id, 4) || '*', left(p.invoice_id, 2),
                    'merchant:' || m.name, 'provider:' || v.name, 'account:' || p.account_id,
                    'account:' || p.account_id || '..' || p.account_id + 3, 'amount:' || tekil.amount_text(p.amount_minor, 2),
                    'currency:' || p.currency, 'type:' || p.payment_type, 'reference:' || p.provider_reference, 'created:' || d.day,
                    'retried:' || d.day, 'unknown:' || d.day, 'merchant:' || m.name || ' currency:EUR',
                    'merchant:' || m.name || ' state:failed']) f (filter)
 where f.filter is not null

-- name: long_ledger
-- Funds the account $1 with $2 entries over the last 30 days, unless it has any, and leaves the checkpoint that the ledger check would.
with account as (
    select a.account_id, a.currency, tekil.system_account('funding', a.currency, null) as funding_id
      from tekil.account a where a.account_id = $1::bigint and a.available_minor = 0),
posting as materialized (
    select gen_random_uuid() as id, now() - interval '30 days' * (1 - n::numeric / $2::bigint) - interval '1 hour' as at
      from account, generate_series(1, $2::bigint) n),
transactions as (
    insert into tekil.ledger_transaction (transaction_id, kind, posted_by, posted_at) select p.id, 'funding', 'bench', p.at from posting p),
entries as (
    insert into tekil.ledger_entry (transaction_id, line, account_id, amount_minor, currency, posted_at)
    select p.id, l.line, l.account_id, l.amount_minor, a.currency, p.at
      from posting p, account a, lateral (values (1, a.funding_id, -100), (2, a.account_id, 100)) l (line, account_id, amount_minor)),
balances as (
    update tekil.account x set available_minor = x.available_minor + 100 * $2::bigint
      from account a where x.account_id in (a.account_id, a.funding_id)),
outdated as (delete from tekil.account_checkpoint c using account a where c.account_id = a.funding_id)
insert into tekil.account_checkpoint (account_id, posted_minor, entries, until, whole_at)
select a.account_id, 100 * $2::bigint, $2::bigint, now(), now() from account a

-- name: statistics
-- Updates the statistics after long_ledger.sql, as autovacuum would within minutes.
analyze tekil.ledger_entry

-- name: estimate
-- How many payments there are, as the planner knows it.
select c.reltuples::bigint from pg_class c where c.oid = 'tekil.payment'::regclass

-- name: extremes
-- The oldest payment, which gets 10,000 retries unless it has them. Each retry is a row of its own, which is the worst case: an engine
-- stores those of one moment as one. Also the account that long_ledger.sql fills, which is opened if it is missing.
with payment as (select p.* from tekil.payment p order by p.created_at limit 1),
retried as (
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts)
    select p.merchant_id, p.idempotency_key, p.operation_id, case n % 10 when 0 then 'mismatch' else 'replay' end, '{"times": 1}'
      from payment p, generate_series(1, 10000) n
     where not exists (select from tekil.key_event e
                        where e.merchant_id = p.merchant_id and e.idempotency_key = p.idempotency_key and e.kind = 'replay'))
select p.operation_id::text, coalesce((select a.account_id from tekil.account a where a.owner_name = 'long ledger'),
                                      tekil.open_account(p.currency, 'long ledger', 'merchant'))
  from payment p
