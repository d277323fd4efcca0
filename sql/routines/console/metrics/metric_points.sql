-- needs: console/version metrics/latency_percentile metrics/metric_subject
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
revoke all on function console.metric_points from public;
grant execute on function console.metric_points to tekil_support, tekil_auditor, tekil_admin;
