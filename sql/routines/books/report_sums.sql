-- Engines sum each closed day for the period report in the background, oldest first. So the close does no more work,
-- and days that an earlier release closed need nothing special. A reader takes the complete days from these sums and
-- the others from their entries, which gives the same figures at any moment.
--
-- Locks: the row of tekil.figure_progress. No engine waits for it.

-- Sums closed days in steps of about `most` entries, at least one step, until `budget` is spent. Returns whether work
-- is left.
create or replace function tekil.sum_closed_days(most int, budget interval) returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_bitmapscan = off
    set jit = off
as $$
declare
    deadline constant timestamptz := clock_timestamp() + budget;
    progress tekil.figure_progress;
    closed tekil.closed_day;
begin
    select * into progress from tekil.figure_progress p
     where p.summed_day < (select max(d.day) from tekil.closed_day d) for no key update skip locked;
    if not found then
        return false;
    end if;
    for closed in select * from tekil.closed_day d where d.day > progress.summed_day order by d.day loop
        if not tekil.sum_day_figures(closed, most, deadline) then
            return true;
        end if;
        insert into tekil.day_transit (
               day, payout_id, provider_id, merchant_id, reference, sent_on, pays_on, amount_minor, currency)
        select t.day, t.payout_id, t.provider_id, t.merchant_id, t.reference, t.sent_on, t.pays_on, t.amount_minor,
               t.currency
          from tekil.payouts_in_transit(closed.day) t;
        update tekil.figure_progress p set summed_day = closed.day, account_id = 0, summed_until = null
         where p.only_row;
        exit when clock_timestamp() >= deadline;
    end loop;
    return closed.day < (select max(d.day) from tekil.closed_day d);
end
$$;
grant execute on function tekil.sum_closed_days to tekil_engine;

-- Adds steps to the sums of the next closed day, account by account. Returns whether the day is complete.
create or replace function tekil.sum_day_figures(closed tekil.closed_day, most int, deadline timestamptz)
    returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    progress constant tekil.figure_progress := (select p from tekil.figure_progress p where p.only_row);
    account bigint;
    reached timestamptz;
    until timestamptz;
begin
    for account in
        select a.account_id from tekil.report_account a where a.account_id >= progress.account_id order by 1
    loop
        reached := coalesce(case account when progress.account_id then progress.summed_until end, closed.starts_at);
        while reached < closed.ends_at loop
            if until is not null and clock_timestamp() >= deadline then
                update tekil.figure_progress p set account_id = account, summed_until = reached where p.only_row;
                return false;
            end if;
            select least(closed.ends_at, n.posted_at + interval '1 microsecond') into until
              from tekil.nth_entry(account, reached, closed.ends_at, most) n;
            insert into tekil.day_figure as f (account_id, day, figure, entries, amount_minor, first_at, last_at)
            select account, closed.day, s.figure, s.entries, s.amount_minor, s.first_at, s.last_at
              from tekil.sum_figures(account, reached, until) s
            on conflict (account_id, day, figure) do update
               set entries = f.entries + excluded.entries, amount_minor = f.amount_minor + excluded.amount_minor,
                   last_at = excluded.last_at;
            reached := until;
        end loop;
    end loop;
    return true;
end
$$;

-- The stored figures of the days from `start` on still equal their entries. A row names a problem.
create or replace function tekil.verify_day_figures(start timestamptz) returns table (subject text, problem text)
    language sql stable rows 1
    set search_path = pg_catalog
    set jit = off
as $$
    select 'day ' || to_char(d.day, 'YYYY-MM-DD'),
           'has report figures of account ' || a.account_id || ' that differ from its entries'
      from tekil.closed_day d, tekil.report_account a
     where d.starts_at >= start and d.day <= (select p.summed_day from tekil.figure_progress p)
       and array(select (f.figure, f.entries, f.amount_minor, f.first_at, f.last_at) from tekil.day_figure f
                  where f.account_id = a.account_id and f.day = d.day order by f.figure)
           <> array(select (s.figure, s.entries, s.amount_minor, s.first_at, s.last_at)
                      from tekil.sum_figures(a.account_id, d.starts_at, d.ends_at) s order by s.figure)
$$;
