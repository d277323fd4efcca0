-- Alarms, and operators' responses to them.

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
grant execute on function console.active_alarms() to tekil_support, tekil_auditor, tekil_admin;

-- Acknowledges an alarm.
create function console.acknowledge(client_action_id uuid, kind text, subject text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'alarm.acknowledge', jsonb_build_array(kind, subject));
begin
    if answer is null then
        answer := tekil.answer_alarm(tekil.caller(), kind, subject, null, null, false);
        perform tekil.end_act(client_action_id, 'alarm.acknowledge', concat(kind, ' ', subject), answer,
            '{}');
    end if;
    return answer;
end
$$;
grant execute on function console.acknowledge(uuid, text, text) to tekil_operations;

-- Operators' acknowledgements and snoozes of alarms. A snooze lasts to `until`.
create view console.alarm_answer as
select a.answer_id, a.kind, a.subject, a.answer, a.reason, o.login as answered_by, (extract(epoch from a.until) * 1000000)::bigint as until_us,
       (extract(epoch from a.at) * 1000000)::bigint as at_us
  from tekil.alarm_answer a join tekil.operator o on o.operator_id = a.operator_id;
grant select on console.alarm_answer to tekil_support, tekil_auditor, tekil_admin;

-- Every alarm that an engine has raised. cleared_at is null while it is active.
create view console.alarm_history as
select a.alarm_id, a.kind, a.subject, a.priority, a.peak, a.threshold, a.cause, a.cleared_at,
       (extract(epoch from a.began_at) * 1000000)::bigint as began_us,
       (extract(epoch from a.raised_at) * 1000000)::bigint as raised_us,
       (extract(epoch from a.cleared_at) * 1000000)::bigint as cleared_us
  from tekil.alarm a where a.raised_at is not null;
grant select on console.alarm_history to tekil_support, tekil_auditor, tekil_admin;

-- The alarm thresholds and their rules. A null threshold: the alarm is off. unknown_age is a state alarm and has no delays.
create view console.alarm_threshold as
select substr(l.limit_id, length('alarm_') + 1) as name, l.limit_id, l.value as threshold, u.unit, u.at_most,
       coalesce(r.priority, 1) as priority, extract(epoch from r.raise_after)::bigint as raise_after_seconds,
       extract(epoch from r.clear_after)::bigint as clear_after_seconds, r.clear_percent, r.min_events
  from tekil.action_limit l
  join tekil.limit_measure u on u.measure = l.measure
  left join tekil.alarm_rule r on r.limit_id = l.limit_id
 where starts_with(l.limit_id, 'alarm_');
grant select on console.alarm_threshold to tekil_support, tekil_auditor, tekil_admin;

-- An admin resumes withdrawals and merchants' refunds after a restore.
create function console.resume_outgoing(client_action_id uuid, reason text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'server.resume', jsonb_build_array(reason));
begin
    if answer is null then
        answer := tekil.answer(case when (tekil.caller()).role = 'admin' then tekil.resume_outgoing(reason) else 'not_allowed' end);
        perform tekil.end_act(client_action_id, 'server.resume', 'server', answer, jsonb_build_object('reason', left(reason, 2000)));
    end if;
    return answer;
end
$$;
grant execute on function console.resume_outgoing(uuid, text) to tekil_admin;

-- Snoozes an alarm for some minutes, at most eight hours, with a reason.
create function console.shelve(client_action_id uuid, kind text, subject text, minutes int, reason text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'alarm.shelve', jsonb_build_array(kind, subject, minutes, reason));
begin
    if answer is null then
        answer := tekil.answer_alarm(tekil.caller(), kind, subject, minutes, reason, true);
        perform tekil.end_act(client_action_id, 'alarm.shelve', concat(kind, ' ', subject), answer,
            jsonb_build_object('minutes', minutes));
    end if;
    return answer;
end
$$;
grant execute on function console.shelve(uuid, text, text, int, text) to tekil_operations;
