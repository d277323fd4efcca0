-- needs: days/day_start
-- Why a day cannot be worked on: no_such_object, day_closed, day_not_ended, or null.
create or replace function tekil.day_problem(day date) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case when day_problem.day is null then 'no_such_object'
                when day_problem.day <= (select max(d.day) from tekil.closed_day d) then 'day_closed'
                when tekil.day_start(day_problem.day + 1, c.time_zone) > clock_timestamp() then 'day_not_ended' end
      from tekil.ledger_calendar c where c.only_row
$$;
revoke all on function tekil.day_problem(date) from public;
