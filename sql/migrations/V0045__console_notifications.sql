-- Notifies consoles when approval requests, cases or alarms change. They then need not read these after every payment,
-- and a minimized window, which reads nothing else, still learns of an alarm. The payload is the topic: 'work' or 'alarms'.
-- PostgreSQL sends equal notifications of one transaction once. Ordinary payments write none of these tables.
create function tekil.notify_consoles() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform pg_notify('tekil_changed', topic) from unnest(tg_argv) topic;
    return null;
end
$$;
revoke all on function tekil.notify_consoles() from public;

create trigger notify_consoles after insert or update of state, version on tekil.action_request
    for each row execute function tekil.notify_consoles('work');
create trigger notify_consoles after insert or update on tekil.reconciliation_case
    for each row execute function tekil.notify_consoles('work', 'alarms');
create trigger notify_consoles after insert or update or delete on tekil.desk_take
    for each row execute function tekil.notify_consoles('work');

create trigger notify_consoles after insert on tekil.alarm_answer
    for each row execute function tekil.notify_consoles('alarms');
create trigger notify_raised after insert on tekil.alarm
    for each row when (new.raised_at is not null) execute function tekil.notify_consoles('alarms');
-- A state alarm's value counts its items. A higher count can reopen an alarm that was acknowledged.
create trigger notify_changed after update on tekil.alarm
    for each row when ((new.raised_at, new.cleared_at) is distinct from (old.raised_at, old.cleared_at)
                       or new.kind <> 'metric' and new.value > old.value)
    execute function tekil.notify_consoles('alarms');
