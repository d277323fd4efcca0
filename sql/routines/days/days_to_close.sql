-- needs: days/day_start
-- The days that closing `last_day` closes: every open day up to it, or that day alone if none has been closed yet. A day starts
-- where the previous one ended, so a change of time zone makes one day longer or shorter, and leaves no gap.
create or replace function tekil.days_to_close(last_day date)
    returns table (day date, time_zone text, starts_at timestamptz, ends_at timestamptz)
    language sql stable rows 3
    set search_path = pg_catalog
as $$
    select d.day, c.time_zone,
           case when d.day = l.day + 1 then l.ends_at else greatest(l.ends_at, tekil.day_start(d.day, c.time_zone)) end,
           greatest(l.ends_at, tekil.day_start(d.day + 1, c.time_zone))
      from tekil.ledger_calendar c
      left join (select x.day, x.ends_at from tekil.closed_day x order by x.day desc limit 1) l on true
     cross join lateral (select last_day - n as day from generate_series(0, coalesce(last_day - l.day - 1, 0)) n) d
     where c.only_row and d.day is not null
$$;
revoke all on function tekil.days_to_close(date) from public;
