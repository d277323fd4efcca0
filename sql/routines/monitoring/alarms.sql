-- An alarm follows from stored state or from a metric's threshold. See docs/alarms.md.

-- Records which state alarms are active, and returns the changes. `name` is the alarm's name, a space and its subject.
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
    select 'raised', tekil.alarm_name(r.kind, r.subject) || ' ' || r.subject, r.priority from raised r where r.raised_at = moment
    union all
    select 'cleared', tekil.alarm_name(c.kind, c.subject) || ' ' || c.subject, c.priority from cleared c;
end
$$;
grant execute on function tekil.evaluate_conditions(timestamptz) to tekil_engine;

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
grant execute on function tekil.evaluate_thresholds(timestamptz) to tekil_engine;

-- Advances one metric's alarm by one reading, with the rule's delays and hysteresis. Returns 'raised', 'cleared' or null.
-- A missing reading restarts the delays and leaves a raised alarm raised.
create or replace function tekil.evaluate_threshold(rule tekil.alarm_rule, reading numeric, events bigint, moment timestamptz)
    returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    bound bigint := (select l.value from tekil.action_limit l where l.limit_id = rule.limit_id);
    above boolean := reading > bound and events >= rule.min_events;
    recovered boolean := reading * 100 <= bound * rule.clear_percent
                         or (reading is not null and events * 100 < rule.min_events * rule.clear_percent);
    alarm tekil.alarm;
    change text;
begin
    select * into alarm from tekil.alarm a where a.kind = 'metric' and a.subject = rule.metric and a.cleared_at is null;
    if alarm.raised_at is null and above is not true then
        delete from tekil.alarm a where a.alarm_id = alarm.alarm_id;
        return null;
    end if;
    if alarm.alarm_id is null then
        insert into tekil.alarm (kind, subject, priority, began_at, value, peak)
        values ('metric', rule.metric, rule.priority, moment, reading, reading) returning * into alarm;
    end if;
    alarm.recovering_at := case when recovered then coalesce(alarm.recovering_at, moment) end;
    change := case when alarm.raised_at is null and moment >= alarm.began_at + rule.raise_after then 'raised'
                   when bound is null or moment >= alarm.recovering_at + rule.clear_after then 'cleared' end;
    update tekil.alarm a
       set raised_at = case change when 'raised' then moment else a.raised_at end,
           cleared_at = case change when 'cleared' then moment end,
           recovering_at = alarm.recovering_at, value = coalesce(reading, a.value),
           peak = greatest(a.peak, case when above then reading end),
           threshold = case when above then bound else a.threshold end,
           cause = case when above and (reading >= a.peak or change = 'raised')
                        then tekil.alarm_cause(rule.metric, reading, moment) else a.cause end
     where a.alarm_id = alarm.alarm_id;
    return change;
end
$$;

-- The merchant, provider or account that contributes most to a metric now, such as 'merchant:shop'. Null if there is none.
-- A provider is blamed for latency only if its calls explain at least half of the reading.
create or replace function tekil.alarm_cause(metric text, reading numeric, moment timestamptz) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    wanted text := case when metric in ('peak_tps', 'duplicate_ratio', 'unique_conflict_rate') then 'merchant'
                        when metric in ('latency', 'unknown_count', 'reconcile_age') then 'provider' end;
    since timestamptz := moment - case when metric in ('unknown_count', 'reconcile_age') then interval '3 seconds'
                                       else interval '61 seconds' end;
begin
    if metric = 'hot_account_rate' then
        return (select 'account:' || s.hot_account_id from tekil.metric_sample s
                 where s.step_seconds = 1 and s.scope = 'all' and s.at >= since and s.hot_account_id is not null
                 order by s.at desc limit 1);
    end if;
    return (select wanted || ':' || n.name
              from (select s.subject_id,
                           case metric when 'peak_tps' then max(s.accepted)
                                       when 'duplicate_ratio' then sum(s.duplicates)
                                       when 'unique_conflict_rate' then sum(s.conflicts)
                                       when 'unknown_count' then max(s.unknown_payments)
                                       when 'reconcile_age' then max(s.reconcile_age_seconds)
                                       else tekil.latency_percentile(
                                                tekil.merge_histograms(s.latency) filter (where metric = 'latency'), 99) end as weight
                      from tekil.metric_sample s where s.step_seconds = 1 and s.scope = wanted and s.at >= since
                     group by s.subject_id order by weight desc nulls last, s.subject_id limit 1) top
              join tekil.metric_subject n on n.scope = wanted and n.subject_id = top.subject_id
             where top.weight > case metric when 'latency' then reading / 2 else 0 end);
end
$$;

-- Why a state alarm of tekil.alarm_conditions is active. Null for a kind that has only one cause.
create or replace function tekil.condition_cause(alarm_kind text, alarm_subject text) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    if alarm_kind = 'provider' then
        return (select s.cause from tekil.provider_state s join tekil.provider v using (provider_id)
                 where v.name = alarm_subject and s.breaker <> 'closed' order by s.updated_at desc limit 1);
    elsif alarm_kind = 'provider_refusing' then
        return (select r.cause from tekil.provider_refusal r join tekil.provider v using (provider_id) where v.name = alarm_subject);
    elsif alarm_kind = 'fetch_failing' then
        return (select case when f.failing_since is null then 'overdue' else f.error_cause end
                  from tekil.settlement_fetch f join tekil.provider v using (provider_id) where v.name = alarm_subject);
    elsif alarm_kind = 'posting_failing' then
        return (select format('"%s": %s', x.file_name, x.error) from tekil.failed_posting x join tekil.provider v using (provider_id)
                 where v.name = alarm_subject);
    elsif alarm_kind = 'clock' then
        return (select case when i.clock_offset_seconds > 0 then 'fast' else 'slow' end from tekil.engine_instance i
                 where i.ended_at is null and i.host || ':' || i.pid = alarm_subject
                 order by i.heartbeat_at desc limit 1);
    elsif alarm_kind in ('audit_key', 'audit_head', 'connections', 'certificate', 'disk_space', 'statement_timeout') then
        return (select p.cause from tekil.engine_problem p join tekil.engine_instance i using (instance_id)
                 where p.kind = alarm_kind and i.host || ':' || i.pid = alarm_subject order by i.heartbeat_at desc limit 1);
    end if;
    return null;
end
$$;

-- An alarm's name in the log, in the runbook, in Prometheus and in notifications.
create or replace function tekil.alarm_name(kind text, subject text) returns text
    language sql immutable parallel safe
    return case kind when 'metric' then subject when 'unknown' then 'unknown_age' when 'case' then subject || '_case' else kind end;
grant execute on function tekil.alarm_name(text, text) to tekil_engine;

-- Acknowledges an alarm, or shelves it for some minutes (at most eight hours) with a reason: what console.acknowledge and
-- console.shelve do. No minutes: acknowledged.
create or replace function tekil.answer_alarm(me tekil.operator, kind text, subject text, minutes int, reason text,
    shelves boolean) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment timestamptz := clock_timestamp();
    problem text := coalesce(tekil.text_problem(subject, 200, true), tekil.text_problem(reason, 2000, shelves));
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    end if;
    if not exists (select from tekil.alarm_kind k where k.kind = answer_alarm.kind) then
        return tekil.answer('no_such_kind');
    end if;
    if shelves and (minutes is null or minutes not between 1 and 480) then
        return tekil.answer('shelved_too_long');
    end if;
    if problem is not null then
        return tekil.answer(problem);
    end if;
    insert into tekil.alarm_answer (kind, subject, answer, until, reason, operator_id, at)
    values (answer_alarm.kind, answer_alarm.subject, case when shelves then 'shelved' else 'acknowledged' end,
            case when shelves then moment + make_interval(mins => minutes) end, nullif(answer_alarm.reason, ''),
            me.operator_id, moment);
    return tekil.answer('done');
end
$$;
