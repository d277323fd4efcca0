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
revoke all on function console.due_day(date, int) from public;
grant execute on function console.due_day(date, int) to tekil_support, tekil_auditor, tekil_admin;
