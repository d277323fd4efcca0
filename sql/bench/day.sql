-- Sets up, awaits and closes the day of `tekil-bench day`.

-- name: set_midnight
-- Moves the ledger's midnight to this instant, in seconds since 1970, and returns the day that ends then. No named time
-- zone has its midnight in every second, so it writes an offset, which tekil.set_ledger_zone would refuse.
-- The offset is always east of UTC, so that the day has the same date as the report's payout, whose times are in UTC.
with zone as (
    select 'UTC-' || to_char(make_interval(secs => (86400 - $1::bigint % 86400) % 86400), 'HH24:MI:SS') as name)
update tekil.ledger_calendar c set time_zone = z.name from zone z
returning ((to_timestamp($1::bigint) at time zone z.name)::date - 1)::text

-- name: open_shops
-- Lets the first $2 merchants of a provider ($1) refund and withdraw settled money, and sends their webhooks to $3.
-- They lose their funded accounts, which would count as settled money.
with provider as (update tekil.provider v set features = '{withdraw}' where v.provider_id = $1),
shops as (
    update tekil.merchant m
       set refunds_allowed = true, withdrawals_allowed = true, withdraws_settled_only = true, default_account_id = null
     where m.merchant_id in (select o.merchant_id from tekil.merchant o where o.default_provider_id = $1
                              order by o.merchant_id limit $2::bigint)
    returning m.merchant_id, m.name),
revoked as (delete from tekil.merchant_account g using shops s where g.merchant_id = s.merchant_id)
select count(tekil.set_webhook(s.name, $3, true, sha256(uuid_send(gen_random_uuid())), '0')) from shops s

-- name: has_traded
-- Whether at most $1 operations are open, every webhook is delivered and the clearing report is current.
select (select count(*) from tekil.idempotency_record r where r.status in ('Processing', 'Unknown')) <= $1::bigint
   and not exists (select from tekil.outbox_message m where m.state = 'pending')
   and not exists (select from tekil.webhook_delivery)
   and not exists (select from tekil.clearing_change)

-- name: are_fees_posted
-- Whether every line of the report is in the ledger, and at most $1 payments are queued for the clearing report.
select not exists (select from tekil.settlement_file f where f.cleared_line is not null)
   and not exists (select from tekil.clearing_change offset $1::bigint)
   and not exists (select from tekil.unsettled_line)

-- name: is_payout_posted
-- Whether the payout has been matched to its deposit and posted.
select exists (select from tekil.clearing_payout p where p.posted_minor <> 0 and not p.is_due)

-- name: has_close_ended
-- Whether the approved close has been executed, or has ended otherwise.
select not exists (select from tekil.action_request r where r.kind = 'close_day' and r.ended_at is null)

-- name: close_result
-- The state of the close, and the cause if it did not succeed.
select r.state, concat_ws(' ', r.code, r.facts::text) from tekil.action_request r where r.kind = 'close_day'

-- name: expire_keys
-- Makes the keys of ended operations expire now, as they would within a day.
update tekil.idempotency_record r set expires_at = now() where r.status in ('Completed', 'Failed')

-- name: stored
-- The size of the database, by the parts that a payment is stored in.
with part (name, tables) as (
    values ('payment', array['payment', 'business_identity', 'refund']),
           ('key', array['idempotency_record']),
           ('attempt', array['stored_attempt']),
           ('references', array['charge_alias', 'prepared_charge', 'compact_reference']),
           ('ledger', array['ledger_transaction', 'ledger_entry']),
           ('history', array['key_event', 'payment_state_change', 'webhook_receipt', 'merchant_event']),
           ('report', array['settlement_line_all', 'settlement_match_all', 'clearing_line', 'payout_line_all']),
           ('queues', array['outbox_message', 'webhook_delivery', 'clearing_change', 'clearing_open_item',
                            'unsettled_line'])),
sized as (
    select p.name, sum(pg_total_relation_size(('tekil.' || t.name)::regclass))::bigint as bytes
      from part p, unnest(p.tables) t (name) group by p.name)
select s.name, s.bytes from sized s
union all
select 'rest', pg_database_size(current_database()) - (select sum(s.bytes) from sized s)::bigint

-- name: request_backends
-- The sessions that serve only requests and their messages.
select a.pid from pg_stat_activity a
 where a.application_name in ('tekil claim', 'tekil accept', 'tekil attempt', 'tekil finish', 'tekil lookups',
                              'tekil lists', 'tekil relay')

-- name: outcome
-- The Completed payments, the report's lines, those of them that are matched, and the open cases.
select (select count(*) from tekil.payment p where p.status = 'Completed'),
       (select f.inserted_count from tekil.settlement_file f order by f.file_id limit 1),
       (select count(*) from tekil.settlement_match),
       (select count(*) from tekil.reconciliation_case c where c.state = 'open')

-- name: checklist
-- A day's checklist, as the console reads it.
select i.*, count(*) over () from console.day_items($1::text::date) i
 order by i.carried_by is not null, i.kind, i.since_us, i.item limit 1000

-- name: clearing_page
-- The first page of Clearing, as the console reads it.
select i.* from ((select * from console.indexed_clearing_item x order by x.since, x.item_id limit 200)
                 union all
                 select * from console.other_clearing_items()) i
 order by i.since, i.item_id limit 200

-- name: carry
-- Carries every item of a day's checklist.
select console.carry_day_items(gen_random_uuid(), $1::text, null, 'carried')

-- name: request_close
-- Requests the close of a day. Returns the result, and the request if there is one.
with preview as materialized (select console.preview_action('close_day', $1::text, null, '{}') as seen),
asked as materialized (
    select console.request_action(
               gen_random_uuid(), 'close_day', $1::text, (p.seen ->> 'objectVersion')::bigint, p.seen ->> 'effectHash',
               null, (select min(r.code) from console.action_reason r where r.kind = 'close_day'), 'checked',
               '{}') as result
      from preview p)
select a.result::text, case when a.result ->> 'outcome' = 'done' then a.result ->> 'request' end from asked a

-- name: approve_close
-- Approves that request. Returns the result, and its outcome.
with decided as materialized (
    select console.decide_action(gen_random_uuid(), (r.request ->> 'requestId')::uuid,
                                 (r.request ->> 'requestVersion')::int, r.request ->> 'effectHash', 'approve',
                                 'seen') as result
      from (select $1::text::jsonb as request) r)
select d.result::text, d.result ->> 'outcome' from decided d
