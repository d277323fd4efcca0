-- The period report of a provider's clearing accounts or a merchant's collection accounts. See docs/period-report.md.
-- Summed days come from report_sums.sql, and the other days from their entries.

-- Every figure of each of these accounts, from the start of one day to the end of another. Only a provider has `held`.
create or replace function tekil.period_report(accounts bigint[], first_day date, last_day date)
    returns table (account_id bigint, place int, figure text, entries bigint, amount_minor numeric)
    language plpgsql stable rows 40
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    period constant record := tekil.report_period(first_day, last_day);
    transit constant tekil.day_transit[] := array(select t from tekil.payouts_in_transit(last_day) t);
    account record;
begin
    for account in
        select a.*, a.sign * tekil.posted_before(a.account_id, period.since) as opening_minor, t.payouts,
               t.transit_minor
          from tekil.report_account a
         cross join lateral (
             select count(*) as payouts, coalesce(sum(x.amount_minor), 0) as transit_minor from unnest(transit) x
              where x.currency = a.currency and (x.provider_id = a.provider_id or x.merchant_id = a.merchant_id)) t
         where a.account_id = any (accounts)
    loop
        return query
        with moved as materialized (
            select m.figure, sum(m.entries)::bigint as entries, account.sign * sum(m.amount_minor) as amount_minor
              from (select f.figure, f.entries, f.amount_minor from tekil.day_figure f
                     where f.account_id = account.account_id and f.day between first_day and period.summed_day
                    union all
                    select s.figure, s.entries, s.amount_minor
                      from (values (period.since, period.summed_since), (period.summed_until, period.until)) r (a, b),
                           tekil.sum_figures(account.account_id, r.a, r.b) s) m
             group by m.figure),
        closing as (
            select coalesce(sum(m.entries), 0)::bigint as entries,
                   account.opening_minor + coalesce(sum(m.amount_minor), 0) as amount_minor
              from moved m)
        select account.account_id, f.place, f.figure,
               case f.figure when 'closing_balance' then c.entries when 'in_transit' then account.payouts
                             else case when f.is_movement then coalesce(m.entries, 0) end end,
               case f.figure when 'opening_balance' then account.opening_minor
                             when 'closing_balance' then c.amount_minor
                             when 'held' then c.amount_minor - account.transit_minor
                             when 'in_transit' then account.transit_minor
                             else coalesce(m.amount_minor, 0) end
          from tekil.report_figure f cross join closing c left join moved m on m.figure = f.figure
         where f.figure <> 'held' or account.provider_id is not null order by f.place;
    end loop;
end
$$;

-- The first `most` entries behind a figure, in the ledger's order. Null stands for every figure, or for no limit.
-- Of a summed day it reads only the time in which the figure has entries.
create or replace function tekil.figure_entries(account bigint, of_figure text, first_day date, last_day date,
    most bigint)
    returns table (transaction_id uuid, posted_at timestamptz, recorded_at timestamptz, kind text, figure text,
                   amount_minor bigint)
    language plpgsql stable rows 100
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set enable_bitmapscan = off
    set jit = off
as $$
declare
    period constant record := tekil.report_period(first_day, last_day);
    span record;
    returned bigint;
begin
    for span in
        select period.since, period.summed_since as until
        union all
        select min(f.first_at), max(f.last_at) + interval '1 microsecond' from tekil.day_figure f
         where f.account_id = account and f.day between first_day and period.summed_day
           and f.figure = coalesce(of_figure, f.figure) group by f.day
        union all
        select period.summed_until, period.until
        order by 1
    loop
        return query
        select e.transaction_id, e.posted_at, e.recorded_at, e.kind, e.figure, e.amount_minor
          from tekil.figured_entries(account, span.since, span.until) e
         where of_figure is null or e.figure = of_figure order by e.posted_at, e.transaction_id, e.line limit most;
        get diagnostics returned = row_count;
        most := most - returned;
        exit when most = 0;
    end loop;
end
$$;

-- The instants of a period, and of its days that are summed. Without such days, both of those instants are its start.
create or replace function tekil.report_period(first_day date, last_day date, out since timestamptz,
    out until timestamptz, out summed_day date, out summed_since timestamptz, out summed_until timestamptz)
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    if (last_day - first_day between 0 and 365) is not true then
        raise exception 'a report covers 1 to 366 days, from the first to the last' using errcode = '22023';
    end if;
    since := tekil.day_begins(first_day);
    until := tekil.day_begins(last_day + 1);
    summed_day := (select least(p.summed_day, last_day) from tekil.figure_progress p where p.only_row);
    select coalesce(min(d.starts_at), since), coalesce(max(d.ends_at), since) into summed_since, summed_until
      from tekil.closed_day d where d.day between first_day and summed_day;
end
$$;

-- The ledger day that contains an instant. After a change of zone, that may not be its date in the current zone.
create or replace function tekil.day_containing(instant timestamptz) returns date
    language plpgsql stable strict
    set search_path = pg_catalog
as $$
declare
    result date := tekil.business_day(instant);
begin
    while tekil.day_begins(result) > instant loop
        result := result - 1;
    end loop;
    while tekil.day_begins(result + 1) <= instant loop
        result := result + 1;
    end loop;
    return result;
end
$$;
