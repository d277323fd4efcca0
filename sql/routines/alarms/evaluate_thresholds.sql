-- needs: alarms/evaluate_threshold metrics/current_metrics metrics/begin_gauge_sample
-- Evaluates every metric alarm and returns the changes. It also stores the 60-second values that it evaluated, so
-- that rollups keep their peaks.
create or replace function tekil.evaluate_thresholds(moment timestamptz) returns table (change text, name text, priority int)
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    sampled timestamptz[] := tekil.begin_gauge_sample('thresholds', moment);
    reading record;
    significant jsonb := '{}';
begin
    if sampled is null then
        return;
    end if;
    for reading in select r as rule, c.metric, c.value, c.events
                     from tekil.current_metrics(moment) c join tekil.alarm_rule r on r.metric = c.metric
    loop
        if reading.events >= (reading.rule).min_events then
            significant := significant || jsonb_build_object(reading.metric, reading.value);
        end if;
        change := tekil.evaluate_threshold(reading.rule, reading.value, reading.events, date_trunc('second', moment));
        if change is not null then
            name := reading.metric;
            priority := (reading.rule).priority;
            return next;
        end if;
    end loop;
    update tekil.metric_sample s
       set peak_latency_ms = (significant ->> 'latency')::numeric,
           peak_lock_wait_ms = (significant ->> 'db_lock_wait')::numeric,
           peak_duplicate_percent = (significant ->> 'duplicate_ratio')::numeric,
           peak_hot_percent = (significant ->> 'hot_account_rate')::numeric
     where s.step_seconds = 1 and s.scope = 'all' and s.at = any (sampled);
end
$$;
revoke all on function tekil.evaluate_thresholds(timestamptz) from public;
grant execute on function tekil.evaluate_thresholds(timestamptz) to tekil_engine;
