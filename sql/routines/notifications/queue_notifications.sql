-- needs: metrics/claim_metric_task notifications/alarm_notification notifications/queue_reminders notifications/purge_notifications inbox/waiting_item
-- Queues the alarms and waiting approvals that a channel has not had yet. One engine does so at a time, so the ids give the order.
-- A snoozed alarm waits for the end of its snooze. A request's reason, object and amount are left out: they can describe a customer.
create or replace function tekil.queue_notifications(moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    channels tekil.notification_channel[];
    recent tekil.alarm[];
begin
    if tekil.claim_metric_task('notifications', moment) is null then
        return;
    end if;
    channels := array(select c from tekil.notification_channel c for key share skip locked);
    recent := array(select a from tekil.alarm a
                     where a.raised_at is not null and (a.cleared_at is null or a.cleared_at > moment - interval '1 hour'));
    insert into tekil.notification (channel_id, event, alarm_id, priority, title, body, created_at)
    select c.channel_id, e.event, a.alarm_id, a.priority, t.title, t.body, moment
      from unnest(channels) c cross join unnest(recent) a
     cross join lateral (values ('raised', a.raised_at), ('cleared', a.cleared_at)) e (event, at)
     cross join lateral (select array(select n.event from tekil.notification n
                                       where n.alarm_id = a.alarm_id and n.channel_id = c.channel_id) as events) queued
     cross join lateral tekil.alarm_notification(a, e.event, moment) t
     where e.at is not null and e.event <> all (queued.events)
       and ('raised' = any (queued.events)
            or coalesce(a.cleared_at, 'infinity') > c.created_at
               and (select r.until > coalesce(a.cleared_at, moment) from tekil.alarm_answer r
                     where r.kind = a.kind and r.subject = a.subject order by r.answer_id desc limit 1) is not true)
     order by e.at, a.alarm_id, e.event desc;

    delete from tekil.notification n
     where n.channel_id in (select c.channel_id from unnest(channels) c) and n.sent_at is null
       and case n.event when 'approval' then (select r.state <> 'pending' from tekil.action_request r where r.request_id = n.request_id) end;
    insert into tekil.notification (channel_id, event, request_id, title, body, created_at)
    select c.channel_id, 'approval', r.request_id, 'Approval needed: ' || k.meaning,
           concat_ws(E'\n', 'Requested by: ' || coalesce(tekil.notification_name(o.login), 'a merchant'),
               'Expires: ' || tekil.notification_time(r.expires_at), format('Request %s. Decide it on the Approvals page.', r.request_id)),
           moment
      from unnest(channels) c cross join tekil.action_request r
      join tekil.action_kind k on k.kind = r.kind
      left join tekil.operator o on o.operator_id = r.requested_by
     where cardinality(channels) > 0 and r.expires_at > moment
       and r.request_id = any (array(select w.object_id::uuid from tekil.waiting_item w where w.kind = 'request' and w.status = 'pending'))
       and not exists (select from tekil.notification n where n.request_id = r.request_id and n.channel_id = c.channel_id)
     order by r.created_at, r.request_id;

    if tekil.claim_metric_task('reminders', moment) is not null then
        perform tekil.queue_reminders(moment);
        perform tekil.purge_notifications(moment);
    end if;
end
$$;
revoke all on function tekil.queue_notifications(timestamptz) from public;
