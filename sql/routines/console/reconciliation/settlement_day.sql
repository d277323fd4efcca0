-- The business day that an instant belongs to where days begin at `cut_off` of the zone's clock: from noon on it is the next
-- day that begins. By the days' own beginnings, so that they follow each other without a gap where the clock is changed; a
-- time that comes twice counts as its first.
create function console.settlement_day(at timestamptz, cut_off time, zone text) returns date
    language sql stable strict
    set search_path = pg_catalog
as $$
    select max(b.day)
      from (select l.day, l.day - case when cut_off >= '12:00' then 1 else 0 end + cut_off as begins
              from (select (at at time zone zone)::date + n as day from generate_series(-1, 1) n) l) b
     where least(b.begins at time zone zone, (b.begins - interval '1 hour') at time zone zone + interval '1 hour') <= at
$$;
revoke all on function console.settlement_day(timestamptz, time, text) from public;
grant execute on function console.settlement_day(timestamptz, time, text) to tekil_support, tekil_auditor, tekil_admin;
