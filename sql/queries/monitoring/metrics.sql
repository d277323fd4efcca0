-- Metric samples, alarms and rollups.

-- name: roll_up_insights
-- One step of about $1 rows. Returns whether more is waiting. See tekil.roll_up_insights.
select tekil.roll_up_insights($1::int)

-- name: database_series
-- The database-wide Prometheus series: name, help text, label name, label value, and the value as numerator and denominator.
with reading as materialized (select c.metric, c.value from tekil.current_metrics($1::timestamptz) c where c.value is not null)
select m.series, m.definition, null, null, (r.value * 1000)::bigint, case m.unit when 'percent' then 100000 else 1000 end
  from reading r join tekil.metric m on m.metric = r.metric
 where m.metric in ('peak_tps', 'duplicate_ratio', 'hot_account_rate', 'unknown_count', 'reconcile_age', 'outbox_backlog')
union all
select 'tekil_unknown_refunds', 'Unknown refunds; pending ones count once they are overdue.', null, null, r.value::bigint, 1
  from reading r where r.metric = 'unknown_refunds'
union all
select m.series, m.definition, null, null, s.lock_wait_ms, 1000
  from tekil.metric m cross join tekil.metric_state s where m.metric = 'db_lock_wait'
union all
select m.series, m.definition, 'table', z.table_name, z.index_bytes, 1
  from tekil.metric m cross join tekil.table_size z where m.metric = 'index_size'
union all
select g.series, g.help, null, null, (select coalesce(sum(c.payments), 0)::bigint from tekil.counted_payments c where c.status = g.status), 1
  from (values ('tekil_open_checkouts', 'Payments in the AwaitingCustomer status.', 'AwaitingCustomer'),
               ('tekil_open_authorizations', 'Payments in the Authorized status.', 'Authorized')) g (series, help, status)
union all
select 'tekil_unknown_withdrawals', 'Withdrawals in the Unknown state, including those in transit.', null, null, count(*), 1
  from tekil.withdrawal w where w.completed_at is null and w.status = 'Unknown'
union all
select 'tekil_withdrawals_awaiting_approval', 'Withdrawals that await approval.', null, null, count(*), 1
  from tekil.withdrawal w where w.completed_at is null and w.approval = 'pending'
union all
select 'tekil_books_problems', 'Problems found by the ledger integrity check.', null, null, count(*), 1 from tekil.books_problem
union all
select 'tekil_alarms_active', 'Active alarms by priority, acknowledged and shelved ones included.', 'priority', p::text,
       (select count(*) from tekil.alarm a where a.priority = p and a.raised_at is not null and a.cleared_at is null), 1
  from generate_series(1, 3) p
union all
select 'tekil_alarm_firing', 'Whether an alarm is active.', 'alarm', n.name,
       exists (select from tekil.alarm a where a.cleared_at is null and a.raised_at is not null
                  and n.name = tekil.alarm_name(a.kind, a.subject))::int, 1
  from (select r.metric from tekil.alarm_rule r
        union all select unnest(array['books', 'unknown_age', 'critical_case', 'warning_case', 'provider', 'engine',
                                      'dispute_deadline', 'refund', 'restore', 'override', 'parked_messages', 'outbox_overdue',
                                      'webhook_failing', 'mixed_brokers', 'long_transaction', 'holidays_ending',
                                      'fetch_failing', 'fetch_rejected', 'payout_late', 'unsettled_withdrawal', 'posting_failing',
                                      'provider_refusing', 'clock', 'webhook_disabled', 'secrets_key',
                                      'authorization_expiring', 'withdrawal', 'notification_failing', 'wal_archive',
                                      'doubtful_grant', 'outgoing_paused', 'audit_key', 'audit_head', 'connections',
                                      'certificate', 'disk_space', 'statement_timeout'])) n (name)
union all
select 'tekil_last_sample_timestamp_seconds', 'When the database-wide gauges were last sampled.', null, null,
       extract(epoch from t.ran_at)::bigint, 1
  from tekil.metric_task t where t.task = 'gauges'

-- name: record_traffic
-- Stores this engine's per-second traffic counts.
select tekil.record_traffic($1::bigint[], $2::text[], $3::bigint[], $4::bigint[], $5::bigint[], $6::bigint[], $7::bigint[], $8::text[])

-- name: roll_up
-- Rolls up and purges samples when that is due.
select tekil.roll_up_metrics($1::timestamptz)

-- name: evaluate_conditions
-- Evaluates the state alarms when they are due and returns those that were raised or cleared.
select change, split_part(name, ' ', 1) as name, priority, substr(name, strpos(name, ' ') + 1) as subject
  from tekil.evaluate_conditions($1::timestamptz)

-- name: summarize_payments
-- One step of the payment segments. Returns whether more is waiting. See tekil.summarize_payments.
select tekil.summarize_payments()

-- name: record_clock_offset
-- Stores by how many seconds the clock of the engine $1 is ahead of the database's. It is wrong from more than 5 s either way,
-- until it is within 3 s.
update tekil.engine_instance
   set clock_offset_seconds = $2::bigint,
       clock_wrong_since = case when abs($2::bigint) > 5 then coalesce(clock_wrong_since, clock_timestamp())
                                when abs($2::bigint) > 3 then clock_wrong_since end
 where instance_id = $1 and clock_offset_seconds <> $2::bigint

-- name: record_refusals
-- Stores an engine's refusals. See the two functions.
select tekil.record_refusals($1::bigint[], $2::text[], $3::bigint[], $4::bigint[], $5::bigint[], $6::text[], $7::text[], $8::bigint[],
                             $9::text[], $10::bigint[], $11::bigint[]),
       tekil.record_provider_refusals($12::bigint[], $13::text[], $14::bigint[], $15::bigint[])

-- name: clock
-- The database's clock in microseconds. All engines file their samples under it.
select (extract(epoch from clock_timestamp()) * 1000000)::bigint

-- name: sample_gauges
-- Samples the database-wide gauges.
select tekil.sample_gauges($1::timestamptz)

-- name: sample_transactions
-- Samples open transactions and lock waits.
select tekil.sample_transactions($1::timestamptz)

-- name: evaluate_thresholds
-- Evaluates the metric alarms and returns those that were raised or cleared.
select change, name, priority, '' as subject from tekil.evaluate_thresholds($1::timestamptz)

-- name: sample_sizes
-- Samples table and index sizes when they are due.
select tekil.sample_sizes($1::timestamptz)
