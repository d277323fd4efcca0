-- needs: metrics/merge_histograms metrics/latency_percentile
-- Rebuilds one resolution from a finer one, starting at the bucket that contains changed_from. A bucket keeps the 20 busiest
-- merchants and providers, and the 10 with the most Unknown payments.
create or replace function tekil.roll_up_resolution(step int, finer int, changed_from timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    width interval := make_interval(secs => step);
    first_bucket timestamptz := date_bin(width, changed_from, 'epoch');
begin
    delete from tekil.metric_sample s
     where s.step_seconds = step and s.scope in ('all', 'merchant', 'provider') and s.at >= first_bucket;
    insert into tekil.metric_sample (step_seconds, scope, at, subject_id, seconds, accepted, requests, duplicates, conflicts,
        latency, lock_wait_ms, peak_accepted, peak_conflicts, peak_lock_wait_ms, peak_latency_ms, peak_duplicate_percent,
        peak_hot_percent, hot_percent, hot_account_id, unknown_payments, unknown_refunds, reconcile_age_seconds, outbox_backlog,
        index_bytes)
    select b.step_seconds, b.scope, b.at, b.subject_id, b.seconds, b.accepted, b.requests, b.duplicates, b.conflicts, b.latency,
           b.lock_wait_ms, b.peak_accepted, b.peak_conflicts, b.peak_lock_wait_ms, b.peak_latency_ms, b.peak_duplicate_percent,
           b.peak_hot_percent, b.hot_percent, b.hot_account_id, b.unknown_payments, b.unknown_refunds, b.reconcile_age_seconds,
           b.outbox_backlog, b.index_bytes
      from (select step, s.scope, s.bucket, s.subject_id, sum(s.seconds), sum(s.accepted), sum(s.requests),
                   sum(s.duplicates), sum(s.conflicts), tekil.merge_histograms(s.latency), sum(s.lock_wait_ms),
                   max(s.peak_accepted), max(s.peak_conflicts), max(s.peak_lock_wait_ms), max(s.peak_latency_ms),
                   max(s.peak_duplicate_percent), max(s.peak_hot_percent),
                   coalesce(sum(s.hot_percent * s.accepted)
                                / nullif(sum(s.accepted) filter (where s.hot_percent is not null), 0), max(s.hot_percent)),
                   (array_agg(s.hot_account_id order by s.hot_percent * s.accepted desc nulls last))[1],
                   max(s.unknown_payments), max(s.unknown_refunds), max(s.reconcile_age_seconds), max(s.outbox_backlog),
                   max(s.index_bytes),
                   row_number() over (bucket order by sum(s.requests + s.accepted) desc, s.subject_id) as by_traffic,
                   row_number() over (bucket order by max(s.unknown_payments) desc nulls last,
                                                      sum(s.requests + s.accepted) desc, s.subject_id) as by_unknown
              from (select f.*, date_bin(width, f.at, 'epoch') as bucket from tekil.metric_sample f
                     where f.step_seconds = finer and f.scope in ('all', 'merchant', 'provider') and f.at >= first_bucket) s
             group by s.scope, s.bucket, s.subject_id
            window bucket as (partition by s.scope, s.bucket))
           b (step_seconds, scope, at, subject_id, seconds, accepted, requests, duplicates, conflicts, latency, lock_wait_ms,
              peak_accepted, peak_conflicts, peak_lock_wait_ms, peak_latency_ms, peak_duplicate_percent, peak_hot_percent,
              hot_percent, hot_account_id, unknown_payments, unknown_refunds, reconcile_age_seconds, outbox_backlog, index_bytes)
     where b.by_traffic <= 20 or b.by_unknown <= 10;
    -- The total's peaks come from alarm evaluation. A merchant's or provider's come from its minutes with enough traffic.
    if step = 60 then
        update tekil.metric_sample s
           set peak_latency_ms = case when s.latency[cardinality(s.latency)] >= l.min_events
                                      then tekil.latency_percentile(s.latency, 99) end,
               peak_duplicate_percent = case when s.requests >= d.min_events then 100.0 * s.duplicates / nullif(s.requests, 0) end
          from tekil.alarm_rule l, tekil.alarm_rule d
         where l.metric = 'latency' and d.metric = 'duplicate_ratio'
           and s.step_seconds = step and s.scope in ('merchant', 'provider') and s.at >= first_bucket;
    end if;
end
$$;
revoke all on function tekil.roll_up_resolution(int, int, timestamptz) from public;
