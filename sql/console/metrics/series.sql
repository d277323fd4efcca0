-- Metric history for a range. Values are in thousandths, in the order of charts::Value.
select extract(epoch from s.at)::bigint, s.step_seconds, s.subject, s.hot_account_id, n.subject_id,
       (s.tps * 1000)::bigint, (s.peak_tps * 1000)::bigint,
       (s.p50 * 1000)::bigint, (s.p95 * 1000)::bigint, (s.p99 * 1000)::bigint, (s.peak_p99 * 1000)::bigint,
       (s.duplicate_ratio * 1000)::bigint, (s.peak_duplicate_ratio * 1000)::bigint,
       (s.conflict_rate * 1000)::bigint, (s.peak_conflict_rate * 1000)::bigint,
       (s.lock_wait * 1000)::bigint, (s.peak_lock_wait * 1000)::bigint,
       (s.hot_account_rate * 1000)::bigint, (s.peak_hot_account_rate * 1000)::bigint,
       s.unknown_payments * 1000, s.unknown_refunds * 1000, s.reconcile_age * 1000, s.outbox_backlog * 1000, s.index_size * 1000
  from console.metric_points(to_timestamp(:since::bigint), to_timestamp(:until::bigint), :breakdown,
                             console.chart_step(to_timestamp(:since::bigint), to_timestamp(:until::bigint))) s
  left join console.metric_subject n on n.scope = :breakdown and n.name = s.subject
 order by s.subject, s.at
