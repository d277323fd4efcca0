-- needs: notifications/notification_time
-- The next message of a channel, which covers its unsent notifications up to last_id. All null if there is none to send now.
-- They are combined into one summary if they would exceed 30 messages an hour, or if a restore may repeat them. Once the 30 are
-- used, a message goes out every 5 minutes, or at once for a new priority 1 alarm.
create or replace function tekil.next_notification(channel tekil.notification_channel, moment timestamptz, out last_id bigint,
    out title text, out body text)
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    hourly constant int := 30;
    listed constant int := 25;
    unsent record;
    sent bigint;
begin
    select count(*) as total, min(n.notification_id) as first_id, max(n.notification_id) as last_id, min(n.created_at) as since,
           count(n.request_id) as approvals, bool_or(n.event = 'raised' and n.priority = 1) as is_urgent
      into unsent from tekil.notification n where n.channel_id = channel.channel_id and n.sent_at is null;
    if unsent.total = 0 then
        return;
    end if;
    select count(distinct n.sent_at) into sent from tekil.notification n
     where n.channel_id = channel.channel_id and n.sent_at > moment - interval '1 hour';
    if sent >= hourly and channel.last_sent_at > moment - interval '5 minutes' and not unsent.is_urgent then
        return;
    end if;
    if unsent.total = 1 or sent + unsent.total <= hourly and (unsent.since < (select s.restored_at from tekil.server_state s)) is not true then
        select n.notification_id, n.title, n.body into last_id, title, body from tekil.notification n where n.notification_id = unsent.first_id;
        return;
    end if;
    last_id := unsent.last_id;
    title := format('Summary of %s notifications', unsent.total);
    select concat_ws(E'\n', string_agg(tekil.notification_time(n.created_at) || ' ' || n.title, E'\n' order by n.notification_id),
               'More about alarms, not listed: ' || nullif(unsent.total - unsent.approvals - count(*), 0),
               'New requests that need approval: ' || nullif(unsent.approvals, 0),
               format('The console shows the current state. Summary of %s.', tekil.notification_time(moment)))
      into body
      from (select x.* from tekil.notification x where x.channel_id = channel.channel_id and x.sent_at is null and x.alarm_id is not null
             order by x.priority, x.notification_id desc limit listed) n;
end
$$;
revoke all on function tekil.next_notification(tekil.notification_channel, timestamptz) from public;
