-- Metrics and their history.

-- The ten metrics with their current value, their threshold, and the priority and cause of an active alarm.
-- PL/pgSQL keeps the plan, which takes longer to make than to run.
create function console.metrics()
    returns table (metric text, unit text, definition text, value numeric, threshold bigint, alarm_priority int, cause text)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query
    select m.metric, m.unit, m.definition, c.value, l.value, a.priority, a.cause
      from tekil.metric m
      join tekil.current_metrics(statement_timestamp()) c on c.metric = m.metric
      left join tekil.alarm_rule r on r.metric = m.metric
      left join tekil.action_limit l on l.limit_id = r.limit_id
      left join tekil.alarm a on a.kind = 'metric' and a.subject = m.metric and a.raised_at is not null and a.cleared_at is null
       and (select t.ran_at from tekil.metric_task t where t.task = 'thresholds') > statement_timestamp() - interval '1 minute'
     order by m.position;
end
$$;
grant execute on function console.metrics() to tekil_support, tekil_auditor, tekil_admin;

-- Metric history in the units of tekil.metric: one row for each sampled bucket and subject. The breakdown is 'all', 'merchant'
-- or 'provider'; it returns the four busiest subjects and the top two by duplicates, Unknown payments and age.
-- `step` is one of tekil.metric_resolution.
create function console.metric_points(since timestamptz, until timestamptz, breakdown text, step int)
    returns table (at timestamptz, step_seconds int, subject text, hot_account_id bigint, tps numeric, peak_tps numeric,
        p50 numeric, p95 numeric, p99 numeric, peak_p99 numeric, duplicate_ratio numeric, peak_duplicate_ratio numeric,
        conflict_rate numeric, peak_conflict_rate numeric, lock_wait numeric, peak_lock_wait numeric, hot_account_rate numeric,
        peak_hot_account_rate numeric, unknown_payments bigint, unknown_refunds bigint, reconcile_age bigint,
        outbox_backlog bigint, index_size bigint)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    first_bucket timestamptz := date_bin(make_interval(secs => step), since, 'epoch');
    -- The duplicate ratio and lock wait cover 60 s, so shorter buckets include those before them.
    lookback interval := make_interval(secs => greatest(60 - step, 0));
begin
    return query
    with ranked as (
        select s.subject_id, max(s.duplicates) as duplicates, max(s.reconcile_age_seconds) as age,
               row_number() over (order by max(s.peak_accepted) desc, s.subject_id) as by_traffic,
               row_number() over (order by max(s.duplicates) desc, s.subject_id) as by_duplicates,
               row_number() over (order by max(s.unknown_payments) desc nulls last, s.subject_id) as by_unknown,
               row_number() over (order by max(s.reconcile_age_seconds) desc nulls last, s.subject_id) as by_age
          from tekil.metric_sample s
         where s.step_seconds = step and s.scope = breakdown and s.at >= first_bucket and s.at < until group by s.subject_id),
    subjects as materialized (
        select n.subject_id, n.name from ranked r join tekil.metric_subject n on n.scope = breakdown and n.subject_id = r.subject_id
         where r.by_traffic <= 4 or (r.by_duplicates <= 2 and r.duplicates > 0) or (least(r.by_unknown, r.by_age) <= 2 and r.age >= 0)),
    points as materialized (
        select t.at as bucket, t.seconds::numeric as sampled_seconds, case when t.unknown_payments is not null then 0 end as zero,
               n.name, s.*, tekil.latency_percentile(s.latency, 99) as p99,
               case when s.lock_wait_ms is not null then sum(s.lock_wait_ms) over recent / sum(t.seconds) over recent end as waited,
               100 * sum(s.duplicates) over recent / nullif(sum(s.requests) over recent, 0) as duplicate_percent
          from tekil.metric_sample t
         cross join subjects n
          left join lateral (select x.* from tekil.metric_sample x
                              where x.step_seconds = step and x.scope = breakdown and x.at = t.at and x.subject_id = n.subject_id
                              offset 0) s on true
         where t.step_seconds = step and t.scope = 'all' and t.at >= first_bucket - lookback and t.at < until
        window recent as (partition by n.subject_id order by t.at range lookback preceding))
    select p.bucket, step, p.name, p.hot_account_id,
           coalesce(p.accepted, 0) / p.sampled_seconds, coalesce(p.peak_accepted, 0)::numeric,
           tekil.latency_percentile(p.latency, 50), tekil.latency_percentile(p.latency, 95), p.p99, greatest(p.peak_latency_ms, p.p99),
           coalesce(p.duplicate_percent, 0), greatest(p.peak_duplicate_percent, p.duplicate_percent, 0),
           coalesce(p.conflicts, 0) / p.sampled_seconds, coalesce(p.peak_conflicts, 0)::numeric,
           p.waited, greatest(p.peak_lock_wait_ms, p.waited),
           coalesce(p.hot_percent, p.zero), greatest(p.peak_hot_percent, p.hot_percent, p.zero),
           coalesce(p.unknown_payments, p.zero), coalesce(p.unknown_refunds, p.zero), coalesce(p.reconcile_age_seconds, p.zero),
           p.outbox_backlog, p.index_bytes
      from points p where p.bucket >= first_bucket order by p.name, p.bucket;
end
$$;
grant execute on function console.metric_points to tekil_support, tekil_auditor, tekil_admin;

-- The completed payments of the ledger's current day, by currency. They come from the rollups of Insights, about 30 s behind.
create function console.charged_today() returns table (currency text, exponent int, payments bigint, amount_minor bigint)
    language sql stable security definer rows 5
    set search_path = pg_catalog
as $$
    select i.currency, i.exponent, i.completed, i.volume_minor
      from tekil.ledger_calendar c
     cross join lateral date_trunc('day', statement_timestamp() at time zone c.time_zone) d (midnight)
     cross join lateral console.insights(array[extract(epoch from d.midnight at time zone c.time_zone)::bigint],
                array[extract(epoch from (d.midnight + interval '1 day') at time zone c.time_zone)::bigint], '', '', '', '') i
     where c.only_row and i.completed > 0
$$;
grant execute on function console.charged_today() to tekil_support, tekil_auditor, tekil_admin;

-- What charts mark in a range: 'outage', 'alarm', 'import' and 'restart'. An outage is the alarm of an open circuit breaker, and
-- ended_at is null while it lasts. Other marks of one kind that would share a pixel are merged into the most urgent or latest
-- one, and `times` counts them. The subject is the provider, the alarm's subject or the engine's host.
create function console.chart_marks(since timestamptz, until timestamptz)
    returns table (mark text, at timestamptz, ended_at timestamptz, times bigint, subject text, alarm_kind text, priority int,
        peak numeric, threshold bigint, cause text, began_at timestamptz)
    language plpgsql stable security definer rows 20
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    width constant interval := make_interval(secs => greatest(extract(epoch from until - since) / 100, 1));
begin
    return query
    with raised as materialized (
        select a.* from tekil.alarm a where a.raised_at is not null and (a.cleared_at is null or a.cleared_at > since)),
    moments (mark, at, ended_at, subject, kind, priority, peak, threshold, cause, began_at) as (
        select 'alarm', a.raised_at, a.cleared_at, a.subject, a.kind, a.priority, a.peak, a.threshold, a.cause, a.began_at
          from raised a where a.kind <> 'provider' and a.raised_at >= since and a.raised_at < until
        union all
        select 'import', f.imported_at, null, v.name, null, null, null, null, null, null
          from tekil.settlement_file f join tekil.provider v on v.provider_id = f.provider_id
         where f.state = 'imported' and f.imported_at >= since and f.imported_at < until
        union all
        select 'restart', i.started_at, null, i.host, null, null, null, null, null, null
          from tekil.engine_instance i where i.started_at >= since and i.started_at < until)
    (select 'outage', a.began_at, a.cleared_at, 1::bigint, a.subject, a.kind, a.priority, a.peak, a.threshold, a.cause, a.began_at
       from raised a where a.kind = 'provider' and a.began_at < until
      order by coalesce(a.cleared_at, until) - a.began_at desc limit 200)
    union all
    (select distinct on (m.mark, date_bin(width, m.at, 'epoch'))
            m.mark, m.at, m.ended_at, count(*) over (partition by m.mark, date_bin(width, m.at, 'epoch')), m.subject, m.kind,
            m.priority, m.peak, m.threshold, m.cause, m.began_at
       from moments m order by m.mark, date_bin(width, m.at, 'epoch'), m.priority, m.at desc);
end
$$;
grant execute on function console.chart_marks to tekil_support, tekil_auditor, tekil_admin;

-- The resolution, in seconds, that suits the traffic of a range. A bucket with few payments shows chance instead of a rate, so
-- buckets widen until the median one has 20 payments, or the range has at most 75 of them. Hours are never merged.
create function console.chart_step(since timestamptz, until timestamptz) returns int
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    seconds constant numeric := extract(epoch from until - since);
    step int := console.metric_step(since, until);
    wider int;
begin
    for wider in select r.step_seconds from tekil.metric_resolution r
                  where r.step_seconds > step and r.step_seconds <= 3600 order by r.step_seconds
    loop
        exit when seconds <= 75 * step or seconds < 5 * wider or (
            select percentile_disc(0.5) within group (order by s.accepted) >= 20 from tekil.metric_sample s
             where s.step_seconds = step and s.scope = 'all' and s.at >= since and s.at < until);
        step := wider;
    end loop;
    return step;
end
$$;
grant execute on function console.chart_step to tekil_support, tekil_auditor, tekil_admin;

-- How often each path of the state machine was taken in the last sixty whole seconds. A path from 'New' starts at a request:
-- it leads to Processing, or to 'replay', 'duplicate' (409) or 'mismatch' (422). Processing leads to 'takeover'.
-- Key events have no index on their time, so at most the newest 10,000 are read. If those cover less than the minute,
-- their counts are scaled up to it and are not exact.
create function console.key_flow() returns table (source text, target text, times bigint, is_exact boolean)
    language plpgsql stable security definer rows 12
    set search_path = pg_catalog
as $$
declare
    until constant timestamptz := date_trunc('second', statement_timestamp());
    since constant timestamptz := until - interval '60 seconds';
    depth int;
    reached timestamptz;
begin
    foreach depth in array '{100, 1000, 10000}'::int[] loop
        reached := (select max(e.at) from (select k.at from tekil.key_event k order by k.event_id desc offset depth limit 10) e);
        exit when reached is null or reached < since;
    end loop;
    reached := least(greatest(reached, since), until - interval '1 second');
    return query
    select f.from_status, f.to_status, sum(f.payments)::bigint, true
      from tekil.payment_flow f where f.second >= since and f.second < until group by 1, 2
    union all
    select case e.kind when 'takeover' then 'Processing' else 'New' end, e.kind,
           round(sum(coalesce((e.facts ->> 'times')::bigint, 1)) * 60 / extract(epoch from until - reached))::bigint, reached = since
      from (select k.kind, k.facts, k.at from tekil.key_event k order by k.event_id desc limit depth) e
     where e.kind in ('replay', 'duplicate', 'mismatch', 'takeover') and e.at >= reached and e.at < until group by e.kind;
end
$$;
grant execute on function console.key_flow() to tekil_support, tekil_auditor, tekil_admin;

-- console.metric_points at the finest resolution that covers the range.
create function console.metric_series(since timestamptz, until timestamptz, breakdown text)
    returns table (at timestamptz, step_seconds int, subject text, hot_account_id bigint, tps numeric, peak_tps numeric,
        p50 numeric, p95 numeric, p99 numeric, peak_p99 numeric, duplicate_ratio numeric, peak_duplicate_ratio numeric,
        conflict_rate numeric, peak_conflict_rate numeric, lock_wait numeric, peak_lock_wait numeric, hot_account_rate numeric,
        peak_hot_account_rate numeric, unknown_payments bigint, unknown_refunds bigint, reconcile_age bigint,
        outbox_backlog bigint, index_size bigint)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select * from console.metric_points(since, until, breakdown, console.metric_step(since, until))
$$;
grant execute on function console.metric_series(timestamptz, timestamptz, text) to tekil_support, tekil_auditor, tekil_admin;

-- The finest stored resolution, in seconds, that covers a range in at most 400 buckets.
create function console.metric_step(since timestamptz, until timestamptz) returns int
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select coalesce(min(r.step_seconds) filter (where since >= statement_timestamp() - r.retention
                                                  and extract(epoch from until - since) <= 400 * r.step_seconds),
                    max(r.step_seconds))
      from tekil.metric_resolution r
$$;
grant execute on function console.metric_step(timestamptz, timestamptz) to tekil_support, tekil_auditor, tekil_admin;

-- The merchants and providers that console.metric_series names. The id gives each a stable colour in charts.
create view console.metric_subject as
select n.scope, n.subject_id, n.name from tekil.metric_subject n;
grant select on console.metric_subject to tekil_support, tekil_auditor, tekil_admin;

-- Transactions that were waiting for a lock, or open for a second or more, at a sample of the last ten seconds.
create view console.open_transaction as
select t.pid, t.login, t.application, t.blocked_by, (extract(epoch from t.first_seen_at) * 1000000)::bigint as first_seen_us,
       (extract(epoch from t.waiting_since) * 1000000)::bigint as waiting_since_us
  from tekil.open_transaction t
 where t.seen_at > statement_timestamp() - interval '10 seconds' and (t.first_seen_at < t.seen_at or t.waiting_since is not null);
grant select on console.open_transaction to tekil_support, tekil_auditor, tekil_admin;

-- One row with the oldest open payments, the payments that were taken over, and the running engines. PL/pgSQL keeps the
-- plan, which takes longer to make than to run.
create function console.overview()
    returns table (oldest_processing uuid, processing_us bigint, oldest_unknown uuid, unknown_us bigint,
        recovering bigint, alive bigint, draining bigint, last_beat_us bigint, server_now_us bigint)
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query
    with live as materialized (
        select i.instance_id, i.state from console.engine_instance i where i.state in ('running', 'draining')),
    taken_up as (
        select from tekil.idempotency_record r
         where r.kind in ('payment', 'authorization', 'checkout') and r.status = 'Processing'
           and (r.lease_epoch > 1 or r.lease_holder not in (select l.instance_id from live l))
         limit 10001)
    select p.operation_id, (extract(epoch from p.created_at) * 1000000)::bigint,
           u.operation_id, (extract(epoch from u.since) * 1000000)::bigint,
           (select count(*) from taken_up), (select count(*) from live l where l.state = 'running'),
           (select count(*) from live l where l.state = 'draining'),
           (select max(i.heartbeat_us) from console.engine_instance i),
           (extract(epoch from clock_timestamp()) * 1000000)::bigint
      from (select 1) one
      -- In a backlog, the oldest payment is among those whose leases end first.
      left join lateral (select o.operation_id, o.created_at from tekil.provider v
                          cross join lateral (select r.operation_id, r.created_at from tekil.idempotency_record r
                                               where r.kind = 'payment' and r.status = 'Processing' and r.provider_id = v.provider_id
                                               order by r.locked_until limit 20000) o
                         union all
                         (select s.operation_id, s.updated_at from tekil.payment s where s.stage = 'Processing' order by s.created_at limit 20000)
                          order by 2, 1 limit 1) p on true
      left join tekil.oldest_unknown_payments(1) u on true;
end
$$;
grant execute on function console.overview() to tekil_support, tekil_auditor, tekil_admin;

-- The number of payments in each state, and the money reserved for the open ones. It reads counters.
create view console.payment_count as
select n.status, n.currency, c.exponent, n.payments,
       case when n.status in ('Processing', 'Unknown', 'Authorized') then n.amount_minor::bigint end as held_minor
  from tekil.counted_payments n join tekil.currency c on c.code = n.currency;
grant select on console.payment_count to tekil_support, tekil_auditor, tekil_admin;

-- The last sixty whole seconds: how many payments arrived, and how many took each path. `seen` is false for a second
-- without any engine's heartbeat, about which nothing is known. A checkout or an authorization counts when it ends, and
-- Canceled is not a failure.
create view console.payment_flow as
select (extract(epoch from s.second) * 1000000)::bigint as second_us,
       count(f.second) > 0
           or exists (select from tekil.engine_beat b
                       where b.second between s.second - interval '1 second' and s.second + interval '1 second') as seen,
       coalesce(sum(f.payments) filter (where f.from_status = 'New'), 0)::bigint as came,
       coalesce(sum(f.payments) filter (where f.from_status <> 'Unknown' and f.to_status = 'Completed'), 0)::bigint as completed,
       coalesce(sum(f.payments) filter (where f.from_status <> 'Unknown' and f.to_status = 'Failed'), 0)::bigint as failed,
       coalesce(sum(f.payments) filter (where f.to_status = 'Unknown'), 0)::bigint as unknown,
       coalesce(sum(f.payments) filter (where f.from_status = 'Unknown' and f.to_status = 'Completed'), 0)::bigint as proved_completed,
       coalesce(sum(f.payments) filter (where f.from_status = 'Unknown' and f.to_status = 'Failed'), 0)::bigint as proved_failed,
       coalesce(sum(f.payments) filter (where f.to_status = 'Canceled'), 0)::bigint as canceled
  from generate_series(date_trunc('second', clock_timestamp()) - interval '60 seconds',
                       date_trunc('second', clock_timestamp()) - interval '1 second', interval '1 second') as s (second)
  left join tekil.payment_flow f on f.second = s.second
 group by s.second;
grant select on console.payment_flow to tekil_support, tekil_auditor, tekil_admin;

-- Refused requests per second, for each bucket and subject that had any. The breakdown is 'all', 'cause' or 'merchant'; it returns
-- the six subjects with the most refusals. The merchant of a request that was not authenticated is ''.
create function console.refusal_points(since timestamptz, until timestamptz, breakdown text, step int)
    returns table (at timestamptz, step_seconds int, subject text, requests bigint, rate numeric)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    first_bucket timestamptz := date_bin(make_interval(secs => step), since, 'epoch');
begin
    return query
    with counted as materialized (
        select s.at, case breakdown when 'cause' then s.cause collate "default" when 'merchant' then coalesce(m.name, '') else '' end as name,
               sum(s.requests)::bigint as requests
          from tekil.refusal_sample s left join tekil.merchant m on m.merchant_id = s.merchant_id
         where s.step_seconds = step and s.at >= first_bucket and s.at < until group by 1, 2),
    subjects as (select c.name from counted c group by c.name order by sum(c.requests) desc, c.name limit 6)
    -- The newest bucket is not full yet.
    select c.at, step, c.name, c.requests,
           c.requests / greatest(least(extract(epoch from statement_timestamp() - c.at), step), 1)
      from counted c join subjects n using (name) order by c.name, c.at;
end
$$;
grant execute on function console.refusal_points to tekil_support, tekil_auditor, tekil_admin;

-- console.refusal_points at the finest resolution that covers the range.
create function console.refusal_series(since timestamptz, until timestamptz, breakdown text)
    returns table (at timestamptz, step_seconds int, subject text, requests bigint, rate numeric)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select * from console.refusal_points(since, until, breakdown, console.metric_step(since, until))
$$;
grant execute on function console.refusal_series(timestamptz, timestamptz, text) to tekil_support, tekil_auditor, tekil_admin;

-- Table and index sizes, and their growth since the oldest reading of the last day.
create view console.table_size as
select z.table_name, z.table_bytes, z.index_bytes, z.table_bytes - h.table_bytes as table_growth_bytes,
       z.index_bytes - h.index_bytes as index_growth_bytes, (extract(epoch from h.at) * 1000000)::bigint as growth_since_us
  from tekil.table_size z
  left join tekil.table_size_history h
    on h.table_name = z.table_name and h.at = (select min(o.at) from tekil.table_size_history o);
grant select on console.table_size to tekil_support, tekil_auditor, tekil_admin;
