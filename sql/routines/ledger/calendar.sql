-- The ledger's days, which begin at midnight in the business time zone.

-- The ledger's day at an instant.
create or replace function tekil.business_day(instant timestamptz) returns date
    language sql stable
    set search_path = pg_catalog
as $$
    select (instant at time zone c.time_zone)::date from tekil.ledger_calendar c where c.only_row
$$;

-- The first instant of a day in a time zone. Where the clock is set back and midnight comes twice, it is the first midnight.
create or replace function tekil.day_start(day date, zone text) returns timestamptz
    language sql stable strict
    set search_path = pg_catalog
as $$
    select least(day::timestamp at time zone zone, (day - interval '1 hour') at time zone zone + interval '1 hour')
$$;

-- The first instant of any ledger day. A closed day keeps its own, and the days before the first have that day's zone.
create or replace function tekil.day_begins(of_day date) returns timestamptz
    language plpgsql stable strict
    set search_path = pg_catalog
as $$
begin
    return coalesce(
        (select case d.day when of_day then d.starts_at
                           else least(d.starts_at, tekil.day_start(of_day, d.time_zone)) end
           from tekil.closed_day d where d.day >= of_day order by d.day limit 1),
        (select case when l.day = of_day - 1 then l.ends_at
                     else greatest(l.ends_at, tekil.day_start(of_day, c.time_zone)) end
           from tekil.ledger_calendar c
           left join (select x.day, x.ends_at from tekil.closed_day x order by x.day desc limit 1) l on true
          where c.only_row));
end
$$;

-- The instant that puts a posting on this day: in the day's last minute, after its payments, or now if the day is null
-- or has not ended. The first open day replaces a closed one. Batches get different instants, because the close and
-- the ledger check divide their work by time.
create or replace function tekil.time_in_day(of_day date) returns timestamptz
    language sql
    set search_path = pg_catalog
as $$
    select least(clock_timestamp(),
                 tekil.day_start(greatest(coalesce(of_day, 'infinity'),
                                          (c.posts_from at time zone c.time_zone)::date) + 1, c.time_zone)
                     - interval '1 minute' + interval '1 second' * (extract(epoch from clock_timestamp()) % 3600 / 61))
      from tekil.ledger_calendar c where c.only_row
$$;

-- The ledger day of a line. A file that gives only a date stores midnight in its own zone, and that date holds in every zone.
create or replace function tekil.line_day(event_at timestamptz, other_day date, file_zone text, ledger_zone text) returns date
    language sql stable parallel safe
    return case when event_at is null then coalesce(other_day, (now() at time zone ledger_zone)::date)
                when (event_at at time zone 'UTC')::time = '00:00' then (event_at at time zone 'UTC')::date
                when (event_at at time zone coalesce(file_zone, 'Europe/Istanbul'))::time = '00:00'
                    then (event_at at time zone coalesce(file_zone, 'Europe/Istanbul'))::date
                else (event_at at time zone ledger_zone)::date end;

-- The same of a stored line, or null if there is none.
create or replace function tekil.day_of_line(line bigint) returns date
    language plpgsql stable strict
    set search_path = pg_catalog
as $$
begin
    return (select tekil.line_day(l.event_at, coalesce(l.booking_date, l.value_date), v.settlement_zone, c.time_zone)
              from tekil.settlement_line_all l join tekil.provider v using (provider_id), tekil.ledger_calendar c
             where l.line_id = line and c.only_row);
end
$$;

-- Sets the time zone of the open days. False if it is no IANA name; PostgreSQL would read an abbreviation as a fixed offset.
create or replace function tekil.set_ledger_zone(zone text, made_by text) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    previous text;
begin
    if not exists (select from pg_timezone_names n where n.name = zone and (n.name = 'UTC' or n.name ~ '^[A-Z][A-Za-z]+/')) then
        return false;
    end if;
    select c.time_zone into previous from tekil.ledger_calendar c where c.only_row for no key update;
    if previous <> zone then
        update tekil.ledger_calendar c set time_zone = zone where c.only_row;
        perform tekil.write_audit('owner', null, made_by, 'day.set_zone', zone, null, jsonb_build_object('before', previous, 'after', zone));
    end if;
    return true;
end
$$;
