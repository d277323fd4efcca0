-- needs: alarms/alarm_conditions alarms/condition_cause metrics/claim_metric_task
-- Records which state alarms are active, and returns the changes.
create or replace function tekil.evaluate_conditions(moment timestamptz) returns table (change text, name text, priority int)
    language plpgsql security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    if tekil.claim_metric_task('conditions', moment) is null then
        return;
    end if;
    return query
    with active as materialized (select c.* from tekil.alarm_conditions(moment) c),
    raised as (
        insert into tekil.alarm as a (kind, subject, priority, began_at, raised_at, value, peak, threshold, cause)
        select c.kind, c.subject, c.priority, c.began_at, moment, c.items, c.items, c.threshold, tekil.condition_cause(c.kind, c.subject)
          from active c
        on conflict (kind, subject) where cleared_at is null
        do update set value = excluded.value, peak = greatest(a.peak, excluded.value), cause = excluded.cause, priority = excluded.priority
        returning a.kind, a.subject, a.priority, a.raised_at),
    cleared as (
        update tekil.alarm a set cleared_at = moment
         where a.cleared_at is null and a.kind <> 'metric' and (a.kind, a.subject) not in (select c.kind, c.subject from active c)
        returning a.kind, a.subject, a.priority)
    select 'raised', r.kind || ' ' || r.subject, r.priority from raised r where r.raised_at = moment
    union all
    select 'cleared', c.kind || ' ' || c.subject, c.priority from cleared c;
end
$$;
revoke all on function tekil.evaluate_conditions(timestamptz) from public;
grant execute on function tekil.evaluate_conditions(timestamptz) to tekil_engine;
