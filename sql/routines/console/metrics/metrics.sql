-- needs: console/version metrics/current_metrics
-- The ten metrics with their current value, their threshold, and the priority and cause of an active alarm.
-- PL/pgSQL keeps the plan, which takes longer to make than to run.
create function console.metrics()
    returns table (metric text, unit text, definition text, value numeric, threshold bigint, alarm_priority int, cause text)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query
    select m.metric, m.unit, m.definition, c.value, l.value, a.priority, a.cause
      from tekil.metric m
      join tekil.current_metrics(statement_timestamp()) c on c.metric = m.metric
      left join tekil.alarm_rule r on r.metric = m.metric
      left join tekil.action_limit l on l.limit_id = r.limit_id
      left join tekil.alarm a on a.kind = 'metric' and a.subject = m.metric and a.raised_at is not null and a.cleared_at is null
       and (select t.ran_at from tekil.metric_task t where t.task = 'thresholds') > statement_timestamp() - interval '1 minute'
     order by m.position;
end
$$;
revoke all on function console.metrics() from public;
grant execute on function console.metrics() to tekil_support, tekil_auditor, tekil_admin;
