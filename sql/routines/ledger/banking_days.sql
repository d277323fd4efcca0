-- The days on which banks are open. Consoles call these functions too, so they are in their schema.

-- The day itself if banks are open on it, even for half of it; otherwise the next such day.
create function console.banking_day(from_day date) returns date
    language plpgsql stable strict security definer
    set search_path = pg_catalog
as $$
begin
    while extract(isodow from from_day) > 5 or exists (select from tekil.holiday h where h.day = from_day and not h.is_half) loop
        from_day := from_day + 1;
    end loop;
    return from_day;
end
$$;
grant execute on function console.banking_day(date) to tekil_support, tekil_auditor, tekil_admin;

-- How many business days have begun after one day and until another. A half day is one.
create function console.business_days(after date, until date) returns int
    language sql stable strict security definer
    set search_path = pg_catalog
as $$
    -- Weekdays since a Monday, then less what is off.
    select (select sum(w.sign * ((w.day - date '1970-01-05') / 7 * 5 + least((w.day - date '1970-01-05') % 7 + 1, 5)))
              from (values (until, 1), (after, -1)) w (day, sign))::int
           - (select count(*) from tekil.holiday h
               where h.day > after and h.day <= until and not h.is_half and extract(isodow from h.day) < 6)::int
$$;
grant execute on function console.business_days(date, date) to tekil_support, tekil_auditor, tekil_admin;

-- The day on which what began on `from_day` is due: that many business days later. Nothing becomes due on a half day.
create function console.due_day(from_day date, days int) returns date
    language sql stable strict security definer
    set search_path = pg_catalog
as $$
    select min(b.day)
      from (select d.day, coalesce(h.is_half, false) as is_half, row_number() over (order by d.day) as number
              from (select from_day + n as day from generate_series(1, 2 * days + 21) n) d -- the longest feast is far shorter
              left join tekil.holiday h on h.day = d.day
             where extract(isodow from d.day) < 6 and (h.day is null or h.is_half)) b
     where b.number >= days and not b.is_half
$$;
grant execute on function console.due_day(date, int) to tekil_support, tekil_auditor, tekil_admin;
