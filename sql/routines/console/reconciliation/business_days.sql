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
revoke all on function console.business_days(date, date) from public;
grant execute on function console.business_days(date, date) to tekil_support, tekil_auditor, tekil_admin;
