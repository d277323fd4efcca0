-- needs: console/version alarms/alarm_conditions alarms/condition_cause
-- The alarms that are active now. The value is a metric's reading, or the number of affected items.
-- Metric alarms that no engine has evaluated for a minute are out of date. If engines run, the alarm 'evaluation' replaces them.
-- PL/pgSQL keeps the plan, which takes longer to make than to run.
create function console.active_alarms()
    returns table (kind text, subject text, priority int, value numeric, began_us bigint, worsened_us bigint, threshold bigint,
        cause text)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query
    with evaluation as (
        select t.ran_at, t.ran_at > statement_timestamp() - interval '1 minute' as is_current
          from tekil.metric_task t where t.task = 'thresholds')
    select a.kind, a.subject, a.priority, a.value, (extract(epoch from a.began_at) * 1000000)::bigint,
           (extract(epoch from a.worsened_at) * 1000000)::bigint, a.threshold, a.cause
      from (select c.kind, c.subject, c.priority, c.items as value, c.began_at, c.worsened_at, c.threshold,
                   tekil.condition_cause(c.kind, c.subject) as cause
              from tekil.alarm_conditions(statement_timestamp()) c
            union all
            select m.kind, m.subject, m.priority, m.value, m.began_at, m.raised_at, m.threshold, m.cause
              from tekil.alarm m join evaluation e on e.is_current
             where m.kind = 'metric' and m.raised_at is not null and m.cleared_at is null
            union all
            select 'metric', 'evaluation', 2, 0, greatest(e.ran_at, min(i.started_at)), e.ran_at, null, null
              from evaluation e
              join tekil.engine_instance i on i.ended_at is null and i.started_at < statement_timestamp() - interval '1 minute'
                                          and i.heartbeat_at > statement_timestamp() - interval '5 seconds'
             where not e.is_current group by e.ran_at) a;
end
$$;
revoke all on function console.active_alarms() from public;
grant execute on function console.active_alarms() to tekil_support, tekil_auditor, tekil_admin;
