-- needs: alarms/alarm_conditions notifications/alarm_notification
-- Repeats each open priority 1 alarm 15 minutes after a channel last received it. The new reminder replaces the previous one.
-- As in the console, an acknowledgement holds until the alarm worsens, and a snooze until its time is over.
-- An acknowledged alarm of a lower priority is repeated once when it worsens, so that an old case does not hide a new one.
create or replace function tekil.queue_reminders(moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    due record;
begin
    for due in
        select a as alarm, array_agg(n.channel_id) as channels
          from tekil.alarm a
         cross join lateral (select x.channel_id, max(x.created_at) as queued_at from tekil.notification x
                              where x.alarm_id = a.alarm_id group by x.channel_id
                             having max(coalesce(x.sent_at, 'infinity')) <= moment - interval '15 minutes') n
          left join lateral (select x.* from tekil.alarm_answer x where x.kind = a.kind and x.subject = a.subject
                              order by x.answer_id desc limit 1) r on true
         where a.cleared_at is null
           and case r.answer
               when 'shelved' then a.priority = 1 and r.until <= moment
               when 'acknowledged' then greatest(r.at, case when a.priority > 1 then n.queued_at end) < case a.kind when 'metric' then a.raised_at else
                   (select max(c.worsened_at) from tekil.alarm_conditions(moment) c where c.kind = a.kind and c.subject = a.subject) end
               else a.priority = 1 end
         group by a.alarm_id order by a.alarm_id
    loop
        delete from tekil.notification n
         where n.alarm_id = (due.alarm).alarm_id and n.channel_id = any (due.channels) and n.event = 'reminder';
        insert into tekil.notification (channel_id, event, alarm_id, priority, title, body, created_at)
        select c, 'reminder', (due.alarm).alarm_id, (due.alarm).priority, t.title, t.body, moment
          from unnest(due.channels) c, tekil.alarm_notification(due.alarm, 'reminder', moment) t;
    end loop;
end
$$;
revoke all on function tekil.queue_reminders(timestamptz) from public;
