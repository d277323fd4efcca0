-- Applies a change that tekil.preview_setup has accepted. Removing a channel discards its unsent notifications.
create or replace function tekil.apply_channel_change(channel_name text, change jsonb, sealed bytea) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.notification_channel (name, kind, url, allow_private, sender, recipients, secret)
    select channel_name, change ->> 'channelKind', change ->> 'channelUrl', change -> 'allowPrivate' is not distinct from 'true',
           change ->> 'mailFrom', replace(change ->> 'mailTo', ' ', ''), sealed
     where change ->> 'change' = 'add';
    update tekil.notification_channel c set test_requested_at = clock_timestamp(), test_result = null, test_detail = null
     where c.name = channel_name and change ->> 'change' = 'test';
    delete from tekil.notification_channel c where c.name = channel_name and change ->> 'change' = 'remove';
$$;
revoke all on function tekil.apply_channel_change(text, jsonb, bytea) from public;
