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
