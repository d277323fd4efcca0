-- A name as it appears in a notification. Characters that could mention somebody, form a link or end a mail header become "?".
create or replace function tekil.notification_name(name text) returns text
    language sql immutable strict parallel safe
    return regexp_replace(left(name, 100) collate "C", '[^A-Za-z0-9 ._:-]', '?', 'g');
revoke all on function tekil.notification_name(text) from public;
