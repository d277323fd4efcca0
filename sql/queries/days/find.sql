-- The status of the day $1, written as YYYY-MM-DD: closed, open, earlier (before the first closed day), or no row.
select case when exists (select from tekil.closed_day c where c.day = d) then 'closed'
            when d < (select min(c.day) from tekil.closed_day c) then 'earlier' else 'open' end
  from tekil.parse_day($1) d where d is not null
