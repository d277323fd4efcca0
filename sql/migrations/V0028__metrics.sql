-- Metric history, alarm rules and alarm history. docs/metrics.md describes them.

-- Alarm thresholds are limits, so change_limit changes them with dual approval. A null value turns the alarm off.
alter table tekil.limit_measure drop constraint limit_measure_unit_check;
alter table tekil.limit_measure add constraint limit_measure_unit check (unit in (
    'whole_units', 'hours', 'seconds', 'times', 'per_second', 'milliseconds', 'milliseconds_per_second', 'percent', 'count'));
with threshold (measure, unit, at_most, value, meaning) as (values
    ('alarm_peak_tps', 'per_second', 1000000, null, 'alarm above this many payments in one second'),
    ('alarm_latency', 'milliseconds', 29999, 5000, 'alarm above this p99 latency'),
    ('alarm_duplicate_ratio', 'percent', 99, 20, 'alarm above this share of duplicate requests'),
    ('alarm_unique_conflict_rate', 'per_second', 1000000, 50, 'alarm above this rate of key conflicts'),
    ('alarm_db_lock_wait', 'milliseconds_per_second', 1000000, 500, 'alarm above this lock wait time'),
    ('alarm_hot_account_rate', 'percent', 99, 60, 'alarm above this share of payments on one account'),
    ('alarm_unknown_count', 'count', 1000000000, 10, 'alarm above this many Unknown payments'),
    ('alarm_reconcile_age', 'seconds', 31536000, 93600, 'alarm when an item is unreconciled for longer'),
    ('alarm_outbox_backlog', 'count', 1000000000, null, 'alarm above this many unsent messages'),
    ('alarm_unknown_age', 'hours', 8760, 24, 'alarm when a payment is Unknown for longer')),
measure as (
    insert into tekil.limit_measure select t.measure, t.unit, true, 0, t.at_most, t.meaning from threshold t)
insert into tekil.action_limit (limit_id, measure, value) select t.measure, t.measure, t.value from threshold t;

create table tekil.metric (
    metric     text primary key,
    position   int not null unique,
    unit       text not null,
    series     text not null unique,
    definition text not null
);
insert into tekil.metric values
    ('peak_tps', 1, 'per_second', 'tekil_peak_tps', 'Most payments accepted in one second of the last 60 s.'),
    ('latency', 2, 'milliseconds', 'tekil_request_duration_seconds', 'Time from POST /payments to its response, replays included.'),
    ('duplicate_ratio', 3, 'percent', 'tekil_duplicate_ratio', 'Share of payment requests in the last 60 s whose idempotency key already existed.'),
    ('unique_conflict_rate', 4, 'per_second', 'tekil_unique_conflicts_total', 'Claims that hit an existing idempotency key or business identity.'),
    ('db_lock_wait', 5, 'milliseconds_per_second', 'tekil_db_lock_wait_seconds_total', 'Time that engine connections wait for database locks.'),
    ('hot_account_rate', 6, 'percent', 'tekil_hot_account_ratio', 'Share of payments in the last 60 s that touch the busiest account.'),
    ('unknown_count', 7, 'count', 'tekil_unknown_payments', 'Payments in the Unknown state.'),
    ('reconcile_age', 8, 'seconds', 'tekil_reconcile_age_seconds', 'Age of the oldest Unknown payment, Unknown refund or unapplied settlement result.'),
    ('outbox_backlog', 9, 'count', 'tekil_outbox_backlog', 'Messages not yet handed to the broker.'),
    ('index_size', 10, 'bytes', 'tekil_index_size_bytes', 'Size of the indexes, by table.');

-- An alarm is raised after raise_after above its threshold, and cleared after clear_after at or below clear_percent of it.
create table tekil.alarm_rule (
    metric        text primary key references tekil.metric,
    limit_id      text not null unique references tekil.action_limit,
    priority      int not null check (priority between 1 and 3),
    raise_after   interval not null check (raise_after >= '0'),
    clear_after   interval not null default '30 seconds' check (clear_after >= '0'),
    clear_percent int not null default 80 check (clear_percent between 1 and 100),
    min_events    int not null check (min_events >= 0)
);
comment on column tekil.alarm_rule.min_events is 'A ratio or percentile of fewer requests or payments in 60 s raises no alarm.';
insert into tekil.alarm_rule (metric, limit_id, priority, raise_after, min_events)
select r.metric, 'alarm_' || r.metric, r.priority, make_interval(secs => r.seconds), r.min_events
  from (values ('peak_tps', 3, 5, 0), ('latency', 2, 30, 100), ('duplicate_ratio', 3, 5, 100),
               ('unique_conflict_rate', 3, 5, 0), ('db_lock_wait', 2, 10, 0), ('hot_account_rate', 3, 5, 600),
               ('unknown_count', 1, 5, 0), ('reconcile_age', 2, 5, 0), ('outbox_backlog', 2, 60, 0))
       r (metric, priority, seconds, min_events);

insert into tekil.alarm_kind values ('metric', 'a metric is above its threshold');

-- One row for each occurrence of an alarm. raised_at is null until its delay has passed.
create table tekil.alarm (
    alarm_id      bigint generated always as identity primary key,
    kind          text not null references tekil.alarm_kind,
    subject       text not null,
    priority      int not null check (priority between 1 and 3),
    began_at      timestamptz not null,
    raised_at     timestamptz,
    recovering_at timestamptz,
    cleared_at    timestamptz,
    value         numeric not null,
    peak          numeric not null,
    threshold     bigint,
    cause         text,
    check (cleared_at is null or raised_at is not null)
) with (fillfactor = 70);
comment on column tekil.alarm.cause is 'The largest contributor at the peak, such as merchant:shop, provider:bank or account:101.';
create unique index alarm_open on tekil.alarm (kind, subject) where cleared_at is null;
create index alarm_cleared on tekil.alarm (cleared_at);

-- Each resolution is rolled up from the next finer one, so each step is a multiple of the previous step.
create table tekil.metric_resolution (
    step_seconds int primary key,
    retention    interval not null
);
insert into tekil.metric_resolution values
    (1, '2 hours'), (10, '1 day'), (60, '3 days'), (300, '14 days'), (3600, '400 days'), (10800, '400 days'), (86400, '400 days');

-- One row for each time bucket and subject, for all engines together. A bucket without an 'all' row was not sampled.
create table tekil.metric_sample (
    step_seconds           int not null,
    scope                  text collate "C" not null check (scope in ('all', 'merchant', 'provider')),
    at                     timestamptz not null,
    subject_id             bigint not null,
    -- Counts: added across engines and in rollups.
    seconds                int not null default 1,
    accepted               bigint not null default 0,
    requests               bigint not null default 0,
    duplicates             bigint not null default 0,
    conflicts              bigint not null default 0,
    latency                bigint[],
    lock_wait_ms           bigint,
    -- Peaks: rollups keep the highest.
    peak_accepted          bigint not null default 0,
    peak_conflicts         bigint not null default 0,
    peak_lock_wait_ms      bigint,
    peak_latency_ms        numeric(9, 3),
    peak_duplicate_percent numeric(6, 3),
    peak_hot_percent       numeric(6, 3),
    -- Database-wide gauges: written once a second by one engine. Rollups keep the highest, and weight hot_percent by payments.
    hot_percent            numeric(6, 3),
    hot_account_id         bigint,
    unknown_payments       bigint,
    unknown_refunds        bigint,
    reconcile_age_seconds  bigint,
    outbox_backlog         bigint,
    index_bytes            bigint,
    primary key (step_seconds, scope, at, subject_id)
) with (fillfactor = 85);
comment on column tekil.metric_sample.subject_id is 'The merchant or provider; 0 for the scope all.';
comment on column tekil.metric_sample.latency is
    'Cumulative counts for tekil.latency_bounds(), then the total. For a provider: the duration of its charge calls.';

-- Every writer of metric_sample locks this row first, so writers cannot deadlock or race with a rollup.
create table tekil.metric_state (
    only_row     boolean primary key default true check (only_row),
    changed_from timestamptz,
    lock_wait_ms bigint not null default 0
) with (fillfactor = 10);
comment on column tekil.metric_state.changed_from is 'The earliest sample written since the last rollup.';
insert into tekil.metric_state default values;

-- Database-wide tasks. The first engine to reach a task in each period runs it.
create table tekil.metric_task (
    task   text primary key,
    period interval not null,
    ran_at timestamptz not null default 'epoch'
) with (fillfactor = 10);
insert into tekil.metric_task (task, period) values
    ('transactions', '1 second'), ('gauges', '1 second'), ('thresholds', '1 second'), ('conditions', '5 seconds'),
    ('sizes', '10 seconds'), ('rollup', '10 seconds');

-- The transactions that were open at the last sample.
create table tekil.open_transaction (
    pid           int not null,
    virtual_id    text not null,
    login         text not null,
    application   text not null,
    first_seen_at timestamptz not null,
    seen_at       timestamptz not null,
    waiting_since timestamptz,
    blocked_by    int[],
    primary key (pid, virtual_id)
) with (fillfactor = 50);

create table tekil.table_size (
    table_name  text primary key,
    table_bytes bigint not null,
    index_bytes bigint not null
) with (fillfactor = 50);
-- The first reading of each hour, kept for a day: the baseline for growth.
create table tekil.table_size_history (
    at          timestamptz not null,
    table_name  text not null,
    table_bytes bigint not null,
    index_bytes bigint not null,
    primary key (at, table_name)
);

-- The sum of these rows is the outbox backlog. Writers only insert, so payments share no counter row; rollups compact it.
create table tekil.outbox_backlog_change (
    messages bigint not null
);
create function tekil.count_outbox_backlog() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog, pg_temp
as $$
begin
    if tg_op = 'TRUNCATE' then
        delete from tekil.outbox_backlog_change;
    end if;
    if tg_op in ('INSERT', 'UPDATE') then
        insert into tekil.outbox_backlog_change select count(*) from added m where m.state <> 'sent' having count(*) > 0;
    end if;
    if tg_op in ('DELETE', 'UPDATE') then
        insert into tekil.outbox_backlog_change select -count(*) from removed m where m.state <> 'sent' having count(*) > 0;
    end if;
    return null;
end
$$;
revoke all on function tekil.count_outbox_backlog() from public;
create trigger count_inserted after insert on tekil.outbox_message referencing new table as added
    for each statement execute function tekil.count_outbox_backlog();
create trigger count_updated after update on tekil.outbox_message referencing old table as removed new table as added
    for each statement execute function tekil.count_outbox_backlog();
create trigger count_deleted after delete on tekil.outbox_message referencing old table as removed
    for each statement execute function tekil.count_outbox_backlog();
create trigger count_truncated after truncate on tekil.outbox_message
    for each statement execute function tekil.count_outbox_backlog();
insert into tekil.outbox_backlog_change select count(*) from tekil.outbox_message m where m.state <> 'sent';

-- A pending row without a line is not a result: it only waits for the next file to mention its payment.
create index settlement_consequence_unapplied on tekil.settlement_consequence (file_id)
    where state = 'held' or (state = 'pending' and line_id is not null);

alter table tekil.engine_instance add column admin_url text;

grant select on tekil.metric, tekil.alarm_rule, tekil.alarm, tekil.metric_resolution, tekil.metric_sample, tekil.metric_state,
    tekil.metric_task, tekil.open_transaction, tekil.table_size, tekil.table_size_history, tekil.outbox_backlog_change
    to tekil_engine;

do $$
begin
    assert not exists (select from tekil.alarm_rule r join tekil.metric m using (metric)
                         join tekil.limit_measure l on l.measure = r.limit_id where l.unit <> m.unit),
           'a threshold has the unit of its metric';
end
$$;
