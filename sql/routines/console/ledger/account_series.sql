-- needs: console/version ledger/account_balance ledger/account_changes
-- An account's available and reserved money from `since` to `until`, counted back from its balance: one row for the start, and one
-- for the last change in each of 720 equal parts of the period. in_minor and out_minor are what was posted since the previous row.
-- The period of a younger account starts at its opening.
--
-- It reads at most the newest 20,000 entries and, because each one may have had a reservation, 2,000 debits. If the period needs more,
-- it starts later and is_cut is true; if it also ends before those entries, there are no rows.
create function console.account_series(account bigint, since timestamptz, until timestamptz)
    returns table (at_us bigint, available_minor numeric, reserved_minor numeric, in_minor numeric, out_minor numeric, is_cut boolean)
    language plpgsql stable security definer rows 200
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_bitmapscan = off
    set jit = off
as $$
declare
    parts constant int := 720;
    reserves constant boolean := (select a.kind <> 'system' from tekil.account a where a.account_id = account);
    opened constant timestamptz := least((select a.created_at from tekil.account a where a.account_id = account),
                                         (select min(e.posted_at) from tekil.ledger_entry e where e.account_id = account));
    cut timestamptz;
    start timestamptz;
begin
    with newest as materialized (
        select e.posted_at, e.amount_minor from tekil.ledger_entry e
         where e.account_id = account and e.posted_at > since order by e.posted_at desc limit 20001)
    select greatest(case count(*) when 20001 then min(n.posted_at) end,
                    (select d.posted_at from newest d where reserves and d.amount_minor < 0 order by d.posted_at desc offset 2000 limit 1))
      into cut from newest n;
    start := coalesce(cut, case when opened < until then greatest(since, opened - interval '1 second') else since end);
    if start >= until then
        return;
    end if;
    return query
    with part as (
        select case when c.at > until then parts + 1
                    else ceil(extract(epoch from c.at - start) * parts / extract(epoch from until - start))::int end as place,
               max(c.at) as at, sum(c.posted) as posted, sum(c.reserved) as reserved,
               sum(greatest(c.posted, 0)) as moved_in, sum(greatest(-c.posted, 0)) as moved_out
          from tekil.account_changes(account, start) c group by 1
        union all
        select 0, start, 0, 0, 0, 0),
    counted_back as (
        select p.*, coalesce(sum(p.posted - p.reserved) over later, 0) as later_available,
               coalesce(sum(p.reserved) over later, 0) as later_reserved
          from part p window later as (order by p.place rows between 1 following and unbounded following))
    select (extract(epoch from p.at) * 1000000)::bigint, b.available_minor - p.later_available, b.reserved_minor - p.later_reserved,
           p.moved_in, p.moved_out, cut is not null
      from counted_back p cross join (select * from tekil.account_balance x where x.account_id = account offset 0) b
     where p.place <= parts order by p.place;
end
$$;
revoke all on function console.account_series(bigint, timestamptz, timestamptz) from public;
grant execute on function console.account_series(bigint, timestamptz, timestamptz) to tekil_support, tekil_auditor, tekil_admin;
