-- needs: console/metrics/metric_step console/metrics/refusal_points
-- console.refusal_points at the finest resolution that covers the range.
create function console.refusal_series(since timestamptz, until timestamptz, breakdown text)
    returns table (at timestamptz, step_seconds int, subject text, requests bigint, rate numeric)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select * from console.refusal_points(since, until, breakdown, console.metric_step(since, until))
$$;
revoke all on function console.refusal_series(timestamptz, timestamptz, text) from public;
grant execute on function console.refusal_series(timestamptz, timestamptz, text) to tekil_support, tekil_auditor, tekil_admin;
