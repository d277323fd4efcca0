-- What has arrived of a payout, by the bank's date. A deposit of several payouts, in several entries, has the date of the last.
create or replace function tekil.arrival_days(payout uuid) returns table (day date, amount_minor bigint)
    language sql stable rows 1
    set search_path = pg_catalog
as $$
    select d.came_on, sum(case when d.total_minor = a.arrived_minor then d.amount_minor when d.is_last then a.arrived_minor else 0 end)::bigint
      from tekil.payout_arrival a
     cross join lateral (select e.came_on, e.amount_minor, sum(e.amount_minor) over () as total_minor,
                                row_number() over (order by e.came_on desc) = 1 as is_last
                           from tekil.deposit_arrival x join tekil.deposit e using (line_id) where x.arrival_id = a.arrival_id) d
     where a.payout_id = payout group by d.came_on
$$;
revoke all on function tekil.arrival_days from public;
