-- Notifies consoles when approval requests, cases or alarms change. They then need not read these after every payment,
-- and a minimized window, which reads nothing else, still learns of an alarm. The payload is the topic: 'work' or 'alarms'.
-- PostgreSQL sends equal notifications of one transaction once. Ordinary payments write none of these tables.
create or replace function tekil.notify_consoles() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform pg_notify('tekil_changed', topic) from unnest(tg_argv) topic;
    return null;
end
$$;
revoke all on function tekil.notify_consoles() from public;
