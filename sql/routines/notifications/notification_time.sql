-- A time as it appears in a notification.
create or replace function tekil.notification_time(moment timestamptz) returns text
    language sql stable strict parallel safe
    return to_char(moment at time zone 'UTC', 'YYYY-MM-DD HH24:MI:SS "UTC"');
revoke all on function tekil.notification_time(timestamptz) from public;
