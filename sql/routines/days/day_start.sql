-- The first instant of a day in a time zone. Where the clock is set back and midnight comes twice, it is the first midnight.
create or replace function tekil.day_start(day date, zone text) returns timestamptz
    language sql stable strict
    set search_path = pg_catalog
as $$
    select least(day::timestamp at time zone zone, (day - interval '1 hour') at time zone zone + interval '1 hour')
$$;
revoke all on function tekil.day_start(date, text) from public;
