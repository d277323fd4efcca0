-- An alarm's name in the runbook, in Prometheus and in notifications.
create or replace function tekil.alarm_name(kind text, subject text) returns text
    language sql immutable parallel safe
    return case kind when 'metric' then subject when 'unknown' then 'unknown_age' when 'case' then subject || '_case' else kind end;
revoke all on function tekil.alarm_name(text, text) from public;
grant execute on function tekil.alarm_name(text, text) to tekil_engine;
