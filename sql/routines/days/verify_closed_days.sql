-- needs: days/sum_entries days/day_digest
-- Closed days follow each other without a gap, are locked, and their stored figures still equal their entries.
create or replace function tekil.verify_closed_days() returns table (subject text, problem text)
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    with days as materialized (
        select d.*, lag(d.day) over w as previous_day, lag(d.ends_at) over w as previous_end from tekil.closed_day d window w as (order by d.day)),
    summed as materialized (select e.* from days d cross join lateral tekil.sum_entries(d.day, d.starts_at, d.ends_at) e),
    differing as ((table summed except table tekil.day_posting) union (table tekil.day_posting except table summed)),
    -- Stored figures less what they should be.
    balances (day, account_code, currency, opening, debit, credit) as (
        select b.day, b.account_code, b.currency, b.opening_minor, b.debit_minor, b.credit_minor from tekil.day_balance b
        union all
        select d.day, b.account_code, b.currency, -b.closing_minor, 0, 0 from days d join tekil.day_balance b on b.day = d.previous_day
        union all
        select d.day, e.account_code, e.currency, case when e.is_credit then -e.amount_minor else e.amount_minor end, 0, 0
          from (select * from days x where x.previous_day is null offset 0) d cross join lateral tekil.sum_entries(d.day, '-infinity', d.starts_at) e
        union all
        select p.day, p.account_code, p.currency, 0, case when p.is_credit then 0 else -p.amount_minor end,
               case when p.is_credit then -p.amount_minor else 0 end from tekil.day_posting p),
    problems (day, problem) as (
        select d.day, 'does not start where the previous day ends' from days d where d.previous_day <> d.day - 1 or d.previous_end <> d.starts_at
        union all
        select d.day, 'is not locked' from days d join tekil.ledger_calendar c on c.locked_until < d.ends_at
        union all
        select d.day, 'has figures that differ from its digest' from days d
         where d.digest <> tekil.day_digest(d.day, d.time_zone, d.starts_at, d.ends_at)
        union all
        select distinct x.day, concat('has entries on ', x.account_code, ' in ', x.currency, ' that differ from those at its close') from differing x
        union all
        select b.day, concat('has a balance on ', b.account_code, ' in ', b.currency, ' that differs from its entries') from balances b
         group by b.day, b.account_code, b.currency having (sum(b.opening), sum(b.debit), sum(b.credit)) <> (0, 0, 0))
    select 'day ' || to_char(p.day, 'YYYY-MM-DD'), p.problem from problems p
$$;
revoke all on function tekil.verify_closed_days() from public;
grant execute on function tekil.verify_closed_days() to tekil_engine;
