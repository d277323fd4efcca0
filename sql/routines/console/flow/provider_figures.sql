-- needs: console/metrics/metric_step metrics/merge_histograms metrics/latency_percentile settlement/staging/visible_rows
-- Each provider's p95 of charge calls in a period, in milliseconds, and the end of the time that its settlement files cover.
create function console.provider_figures(since timestamptz, until timestamptz) returns table (provider text, p95 numeric, covered_to timestamptz)
    language plpgsql stable security definer rows 5
    set search_path = pg_catalog
    set jit = off
as $$
declare
    step constant int := console.metric_step(since, until);
begin
    return query
    select v.name, tekil.latency_percentile(l.latency, 95),
           (select f.covers_to from tekil.settlement_file f
             where f.provider_id = v.provider_id and f.covers_to is not null and f.state = 'imported' order by f.covers_to desc limit 1)
      from tekil.provider v
      left join (select s.subject_id, tekil.merge_histograms(s.latency) as latency from tekil.metric_sample s
                  where s.step_seconds = step and s.scope = 'provider' and s.at >= date_bin(make_interval(secs => step), since, 'epoch')
                    and s.at < until and s.latency is not null
                  group by s.subject_id) l on l.subject_id = v.provider_id;
end
$$;
revoke all on function console.provider_figures from public;
grant execute on function console.provider_figures to tekil_support, tekil_auditor, tekil_admin;
