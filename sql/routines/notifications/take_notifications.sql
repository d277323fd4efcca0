-- needs: notifications/queue_notifications notifications/next_notification secrets/secret_key_id
-- Queues what is new, then leases each channel that has a message due. A channel sends one message at a time, which keeps the order.
-- A null last_id asks for a test message. Any engine takes a test, so that a missing key is reported as its result.
-- `kinds` are the kinds of channel that the engine can write to.
create or replace function tekil.take_notifications(kinds text[], key_ids text[], lease interval, moment timestamptz)
    returns table (channel tekil.notification_channel, last_id bigint, title text, body text)
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    id bigint;
    is_test boolean;
begin
    if not exists (select from tekil.notification_channel) then
        return;
    end if;
    perform tekil.queue_notifications(moment);
    for id, is_test in
        select c.channel_id, c.test_requested_at is not null and c.test_result is null from tekil.notification_channel c
         where c.kind = any (kinds) and (c.leased_until > moment) is not true
           and (c.test_requested_at is not null and c.test_result is null
                or (c.retry_at > moment) is not true and (c.secret is null or tekil.secret_key_id(c.secret) = any (key_ids))
                   and exists (select from tekil.notification n where n.channel_id = c.channel_id and n.sent_at is null))
           for no key update skip locked
    loop
        select n.last_id, n.title, n.body into last_id, title, body
          from tekil.notification_channel c, tekil.next_notification(c, moment) n where c.channel_id = id and not is_test;
        continue when last_id is null and not is_test;
        update tekil.notification_channel c set lease_epoch = c.lease_epoch + 1, leased_until = moment + lease
         where c.channel_id = id returning c.* into channel;
        return next;
    end loop;
end
$$;
revoke all on function tekil.take_notifications(text[], text[], interval, timestamptz) from public;
grant execute on function tekil.take_notifications(text[], text[], interval, timestamptz) to tekil_engine;

-- For engines built for schema 82. They would post plain text to Teams, which accepts and discards it.
create or replace function tekil.take_notifications(key_ids text[], lease interval, moment timestamptz)
    returns table (channel tekil.notification_channel, last_id bigint, title text, body text)
    language sql security definer
    set search_path = pg_catalog
as $$
    select * from tekil.take_notifications('{chat,email}', key_ids, lease, moment)
$$;
revoke all on function tekil.take_notifications(text[], interval, timestamptz) from public;
grant execute on function tekil.take_notifications(text[], interval, timestamptz) to tekil_engine;
