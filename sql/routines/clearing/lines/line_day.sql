-- The ledger day of a line. A file that gives only a date stores midnight in its own zone, and that date holds in every zone.
create or replace function tekil.line_day(event_at timestamptz, other_day date, file_zone text, ledger_zone text) returns date
    language sql stable parallel safe
    return case when event_at is null then coalesce(other_day, (now() at time zone ledger_zone)::date)
                when (event_at at time zone 'UTC')::time = '00:00' then (event_at at time zone 'UTC')::date
                when (event_at at time zone coalesce(file_zone, 'Europe/Istanbul'))::time = '00:00'
                    then (event_at at time zone coalesce(file_zone, 'Europe/Istanbul'))::date
                else (event_at at time zone ledger_zone)::date end;
revoke all on function tekil.line_day from public;
