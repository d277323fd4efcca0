-- needs: alarms/alarm_name notifications/alarm_headline notifications/notification_name notifications/notification_time
-- The text about an alarm for the event raised, reminder or cleared. A cause that is an account is left out.
create or replace function tekil.alarm_notification(alarm tekil.alarm, event text, moment timestamptz, out title text, out body text)
    language sql stable
    set search_path = pg_catalog
as $$
    select format('%s, priority %s: %s',
               case event when 'raised' then 'Alarm' when 'reminder' then 'Not acknowledged' else 'Cleared' end, alarm.priority,
               format(coalesce(h.headline, n.name), tekil.notification_name(alarm.subject))),
           concat_ws(E'\n',
               case event when 'cleared' then h.value_label || ' at the peak: ' || trim_scale(round(alarm.peak, 1))
                          else h.value_label || ': ' || trim_scale(round(alarm.value, 1))
                               || coalesce(case alarm.kind when 'metric' then ' (threshold ' || alarm.threshold || ')' end, '') end,
               case when alarm.cause ~ '^(merchant|provider):' then 'Largest share: ' || tekil.notification_name(replace(alarm.cause, ':', ' '))
                    when alarm.cause ~ '^[a-z_]+$' then 'Cause: ' || replace(alarm.cause, '_', ' ') end,
               'Raised: ' || tekil.notification_time(alarm.raised_at),
               case event when 'cleared' then 'Cleared: ' || tekil.notification_time(alarm.cleared_at)
                          when 'reminder' then 'Still active: ' || tekil.notification_time(moment) end,
               format('Alarm %s (%s).', alarm.alarm_id, n.name)
               || case when event = 'cleared' then ''
                       when alarm.priority = 1 then ' Acknowledge it in the console, or it is repeated every 15 minutes.'
                       else ' The console shows the next step.' end)
      from tekil.alarm_name(alarm.kind, alarm.subject) n (name) left join tekil.alarm_headline h on h.name = n.name
$$;
revoke all on function tekil.alarm_notification(tekil.alarm, text, timestamptz) from public;
