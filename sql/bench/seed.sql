-- Seeds a large database.

-- name: draft_table
-- The payments that a seeding chunk will write, before they are rows of their tables.
create temporary table if not exists bench_draft (
    operation_id uuid, idempotency_key text, merchant_id bigint, account_id bigint, collection_id bigint, invoice_id text,
    amount_minor bigint, status text, created_at timestamptz, ended_at timestamptz) on commit delete rows

-- name: reservations
-- Seeds the reservations that are stored: active while the outcome is not known.
insert into tekil.stored_reservation (operation_id, account_id, amount_minor, currency, status, created_at, expires_at,
    ended_at, is_indexed)
select d.operation_id, d.account_id, d.amount_minor, 'TRY',
       case d.status when 'Failed' then 'Released' else 'Active' end, d.created_at,
       d.created_at + interval '24 hours', case when d.status = 'Failed' then d.ended_at end,
       d.status = 'Unknown'
  from bench_draft d where d.status <> 'Completed'

-- name: payments
-- Seeds the payments. The Completed ones are compact.
insert into tekil.payment (operation_id, merchant_id, idempotency_key, account_id, collection_account_id, provider_id,
    payment_type, invoice_id, invoice_is_number, amount_minor, currency, status, decline_code, unknown_reason,
    provider_reference, message_sequence, version, created_at, updated_at, completed_at, claim_event, accept_event,
    is_compact, accepted_at, accepted_by, http_status, provider_version, send_before, start_event, end_event)
select d.operation_id, d.merchant_id, d.idempotency_key, d.account_id, d.collection_id, $1, 'sale', d.invoice_id, true,
       d.amount_minor, 'TRY', d.status, case d.status when 'Failed' then 'do_not_honor' end,
       case d.status when 'Unknown' then 'no_answer' end,
       case d.status when 'Completed' then 'BNK-' || d.invoice_id end, case d.status when 'Processing' then 1 else 2 end,
       case d.status when 'Processing' then 1 else 2 end, d.created_at, d.ended_at,
       case when d.status in ('Completed', 'Failed') then d.ended_at end,
       nextval('tekil.key_event_event_id_seq'), nextval('tekil.key_event_event_id_seq'),
       d.status = 'Completed', c.*, case d.status when 'Completed' then nextval('tekil.key_event_event_id_seq') end,
       case d.status when 'Completed' then nextval('tekil.key_event_event_id_seq') end
  from bench_draft d
  left join lateral (select d.created_at + interval '4 milliseconds', $2::uuid, 201, 1, d.created_at + interval '29.5 seconds'
                      where d.status = 'Completed') c on true

-- name: charges
-- What the attempts under way had sent to the provider, for its books.
select a.operation_id, a.request_body from tekil.attempt_request a where a.state = 'open' order by a.operation_id

-- name: entries
-- Seeds the ledger's entries: the payer is debited, the merchant's collection account credited.
insert into tekil.ledger_entry (transaction_id, line, account_id, amount_minor, currency, posted_at)
select d.operation_id, e.line, e.account_id, e.amount_minor, 'TRY', d.ended_at
  from bench_draft d
  cross join lateral (values (1, d.account_id, -d.amount_minor), (2, d.collection_id, d.amount_minor))
      as e (line, account_id, amount_minor)
 where d.status = 'Completed'

-- name: checkpoints
-- Seeds the checkpoints that the ledger check would have left. Without them its first run reads every entry.
insert into tekil.account_checkpoint (account_id, posted_minor, entries, until, whole_at)
select e.account_id, sum(e.amount_minor), count(*), date_trunc('day', now()), now()
  from tekil.ledger_entry e where e.posted_at < date_trunc('day', now()) group by e.account_id
on conflict do nothing

-- name: metric_history
-- Synthetic samples at every resolution for its whole retention, for timing charts: the total, four merchants and a provider.
insert into tekil.metric_sample (step_seconds, scope, at, subject_id, seconds, accepted, requests, duplicates, conflicts, latency,
    lock_wait_ms, peak_accepted, peak_conflicts, peak_lock_wait_ms, peak_latency_ms, peak_duplicate_percent, peak_hot_percent,
    hot_percent, unknown_payments, unknown_refunds, reconcile_age_seconds, outbox_backlog, index_bytes)
select r.step_seconds, s.scope, t.at, s.subject_id, r.step_seconds, v.n * r.step_seconds, (v.n + 5) * r.step_seconds,
       5 * r.step_seconds, 5 * r.step_seconds, array(select least(b * 20, v.n) * r.step_seconds from generate_series(1, 31) b),
       v.n * r.step_seconds, 2 * v.n, v.n / 10, 2 * v.n, v.n / 4, v.n / 10, v.n / 4, v.n / 8, v.n / 20, 0, v.n * 60, v.n, v.n * 1000000
  from tekil.metric_resolution r
 cross join lateral generate_series(date_bin(make_interval(secs => r.step_seconds), now() - r.retention, 'epoch'), now(),
                                    make_interval(secs => r.step_seconds)) t (at)
 cross join lateral (select 100 + extract(epoch from t.at)::bigint / r.step_seconds * 7 % 40 as n) v
 cross join (values ('all', 0), ('merchant', 1), ('merchant', 2), ('merchant', 3), ('merchant', 4), ('provider', 1)) s (scope, subject_id)
on conflict do nothing

-- name: balances
-- Seeds the balances, by one netted update.
update tekil.account a set available_minor = a.available_minor + n.available, reserved_minor = a.reserved_minor + n.reserved
  from (select x.account_id, sum(x.available)::bigint as available, sum(x.reserved)::bigint as reserved
          from (select d.account_id, case d.status when 'Failed' then 0 else -d.amount_minor end as available,
                       case when d.status in ('Processing', 'Unknown') then d.amount_minor else 0 end as reserved
                  from bench_draft d
                union all
                select d.collection_id, d.amount_minor, 0 from bench_draft d where d.status = 'Completed') x
         group by x.account_id) n
 where a.account_id = n.account_id

-- name: identities
-- Seeds the business identities of payments that did not fail.
insert into tekil.business_identity (merchant_id, invoice_id, payment_type, operation_id)
select d.merchant_id, d.invoice_id, 'sale', d.operation_id from bench_draft d where d.status <> 'Failed'

-- name: draft
-- Drafts payments $1 to $2 of $3, spread over the last 30 days in the order of their time-sorted ids ($8: random keys).
-- Of a hundred two were Failed and 98 are Completed; $9 'mixed': one of these is Unknown; 'open': all are under way.
insert into bench_draft
select k.id, case when $8::boolean then gen_random_uuid()::text else k.id::text end, $4::bigint + k.i % $7::bigint,
       $5::bigint + k.i, $6::bigint + k.i % $7::bigint, ($10::bigint + k.n)::text, 100 + (k.n * 7919) % 99900,
       case when $9::text = 'open' then 'Processing' when $9 = 'mixed' and k.n % 100 = 17 then 'Unknown'
            when k.n % 50 = 3 then 'Failed' else 'Completed' end,
       k.at, k.at + interval '180 milliseconds'
  from (select s.n, (s.n * 48271) % $11::bigint as i, s.at,
               (lpad(to_hex((extract(epoch from s.at) * 1000)::bigint), 12, '0')
                || '7' || substr(replace(gen_random_uuid()::text, '-', ''), 14))::uuid as id
          from (select n, case when $9 = 'open' then clock_timestamp() - interval '2 minutes'
                               else date_trunc('day', clock_timestamp()) - interval '30 days'
                                    + interval '30 days' * n / $3::bigint end as at
                  from generate_series($1::bigint, $2::bigint) n) s) k

-- name: counters
-- Seeds what the overview's counters say of them.
insert into tekil.payment_total as t (from_status, to_status, currency, payments, amount_minor)
select s.from_status, s.to_status, 'TRY', count(*), sum(d.amount_minor)
  from bench_draft d
 cross join lateral (select 'New' as from_status, 'Processing' as to_status
                      union all select 'Processing', d.status where d.status <> 'Processing') s
 group by s.from_status, s.to_status
 order by s.from_status, s.to_status
on conflict (from_status, to_status, currency)
do update set payments = t.payments + excluded.payments, amount_minor = t.amount_minor + excluded.amount_minor

-- name: without_triggers
-- Seeding writes millions of rows that it knows to be right: foreign keys are not looked up one by one; verify judges.
select set_config('session_replication_role', 'replica', false)

-- name: insights
-- Counts the seeded payments for Insights, as an engine's job would. The first steps only establish its horizon.
do $$
begin
    while tekil.roll_up_insights(50000) or (select s.counted_from is null from tekil.insight_progress s) loop
        commit;
    end loop;
end
$$

-- name: state_changes
-- Seeds the stored state changes, and the references of the compact payments.
with referenced as (
    insert into tekil.compact_reference (operation_id, provider_reference)
    select d.operation_id, 'BNK-' || d.invoice_id from bench_draft d where d.status = 'Completed')
insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, at)
select d.operation_id, 2, 'Processing', d.status, case d.status when 'Failed' then 'do_not_honor' else 'no_answer' end, d.ended_at
  from bench_draft d where d.status in ('Failed', 'Unknown')

-- name: messages
-- Seeds the unsent messages and their counter: those of payments under way, or with $1 those of all payments.
with seeded as (
    insert into tekil.outbox_message (operation_id, sequence, kind, next_at, created_at)
    select d.operation_id, s.sequence, case s.sequence when 1 then 'PaymentRequested' else 'Payment' || d.status end,
           d.created_at, d.created_at
      from bench_draft d cross join (values (1), (2)) s (sequence)
     where case d.status when 'Processing' then s.sequence = 1 else $1::boolean end
    returning 1)
insert into tekil.outbox_backlog_change select count(*) from seeded

-- name: attempts
-- Seeds the attempts that are stored; one under way is open, as a killed engine leaves it.
insert into tekil.stored_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, send_before,
    state, http_status, answer_body, started_at, ended_at, start_event, end_event)
select d.operation_id, 1, $1, 1, $2, d.created_at + interval '29.5 seconds',
       case d.status when 'Processing' then 'open' when 'Unknown' then 'no_answer' else 'answered' end,
       case when d.status = 'Failed' then 201 end,
       case when d.status = 'Failed' then b.charge || ',"status":"declined"}' end,
       d.created_at + interval '4 milliseconds', case when d.status <> 'Processing' then d.ended_at end,
       nextval('tekil.key_event_event_id_seq'),
       case when d.status = 'Failed' then nextval('tekil.key_event_event_id_seq') end
  from bench_draft d
  cross join lateral (select '{"operationId":"' || d.operation_id || '","merchantReference":"' || d.invoice_id
                             || '","amount":"' || tekil.amount_text(d.amount_minor, 2) || '","currency":"TRY"' as charge) b
 where d.status <> 'Completed'

-- name: transactions
-- Seeds the ledger's transactions of payments that were captured.
insert into tekil.ledger_transaction (transaction_id, kind, operation_id, posted_by, posted_at)
select d.operation_id, 'charge', d.operation_id, 'engine ' || $1::uuid, d.ended_at from bench_draft d where d.status = 'Completed'

-- name: events
-- Seeds the events that are stored: the silence behind an Unknown payment.
insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
select d.merchant_id, d.idempotency_key, d.operation_id, 'no_answer', $1, '{"attempt": 1, "proof": "unknown"}', d.ended_at
  from bench_draft d where d.status = 'Unknown'

-- name: records
-- Seeds the keys' records. One under way has a lease that ended a minute ago; an Unknown one is due in a year.
-- An expired key is a tombstone, unless $3 leaves it for the engine to purge.
insert into tekil.idempotency_record (merchant_id, idempotency_key, operation_id, hash_version, request_hash, status,
    account_id, provider_id, payment_type, invoice_id, invoice_is_number, amount_minor, currency, lease_holder,
    locked_until, lease_epoch, response_status, created_at, completed_at, shrunk_at, expires_at)
select d.merchant_id, d.idempotency_key, d.operation_id, 1, sha256(uuid_send(d.operation_id)), d.status, d.account_id, $1,
       'sale', d.invoice_id, true, d.amount_minor, 'TRY', case when d.status = 'Processing' then $2::uuid end,
       case d.status when 'Processing' then clock_timestamp() - interval '1 minute'
                     when 'Unknown' then clock_timestamp() + interval '1 year' end,
       case d.status when 'Processing' then 1 else 2 end,
       case when t.shrunk_at is null then case d.status when 'Completed' then 201 when 'Failed' then 402 end end,
       d.created_at, case when d.status in ('Completed', 'Failed') then d.ended_at end, t.shrunk_at,
       coalesce(t.shrunk_at + interval '30 days', d.created_at + interval '24 hours')
  from bench_draft d
 cross join lateral (select case when not $3::boolean and d.status in ('Completed', 'Failed')
                                      and d.created_at < now() - interval '24 hours'
                                 then d.created_at + interval '24 hours' end as shrunk_at) t

-- name: segments
-- Summarizes the payments for the console's filters, as an engine's job would. It needs the horizon of Insights.
do $$
begin
    while tekil.summarize_payments() loop
        commit;
    end loop;
end
$$
