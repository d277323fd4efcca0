-- needs: console/metrics/metric_step console/metrics/metric_points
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
revoke all on function console.metric_series(timestamptz, timestamptz, text) from public;
grant execute on function console.metric_series(timestamptz, timestamptz, text) to tekil_support, tekil_auditor, tekil_admin;
