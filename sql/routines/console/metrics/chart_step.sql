-- needs: console/metrics/metric_step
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
revoke all on function console.chart_step from public;
grant execute on function console.chart_step to tekil_support, tekil_auditor, tekil_admin;
