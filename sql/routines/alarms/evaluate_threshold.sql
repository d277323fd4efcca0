-- needs: alarms/alarm_cause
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
revoke all on function tekil.evaluate_threshold(tekil.alarm_rule, numeric, bigint, timestamptz) from public;
