-- needs: console/version ledger/account_balance ledger/account_changes
-- An account's available and reserved money at 121 instants up to now, counted back from its balance. The period is at most 30 days, and
-- shorter for a busy account: at most 20,000 entries and 1,000 debits.
create function console.account_history(account bigint) returns table (at_us bigint, available_minor numeric, reserved_minor numeric)
    language plpgsql stable security definer rows 121
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    steps constant int := 120;
    until constant timestamptz := statement_timestamp();
    held constant tekil.account := (select a from tekil.account a where a.account_id = account);
    since timestamptz;
    step interval;
begin
    with newest as materialized (
        select e.posted_at, e.amount_minor from tekil.ledger_entry e
         where e.account_id = account and e.posted_at >= until - interval '30 days' order by e.posted_at desc limit 20000)
    select least(greatest(until - interval '30 days', least(held.created_at, min(n.posted_at)), case count(*) when 20000 then min(n.posted_at) end,
                          (select d.posted_at from newest d where d.amount_minor < 0 order by d.posted_at desc offset 1000 limit 1)),
                 until - interval '1 second')
      into since from newest n;
    step := (until - since) / steps;
    return query
    with slices as (
        select least(ceil(extract(epoch from c.at - since) / extract(epoch from step))::int, steps) as slice,
               sum(c.posted) as posted, sum(c.reserved) as reserved from tekil.account_changes(account, since) c group by 1)
    select (extract(epoch from since + step * n) * 1000000)::bigint,
           b.available_minor - coalesce(sum(s.posted - s.reserved) over later, 0), b.reserved_minor - coalesce(sum(s.reserved) over later, 0)
      from (select * from tekil.account_balance x where x.account_id = account offset 0) b
     cross join generate_series(0, steps) n left join slices s on s.slice = n
    window later as (order by n rows between 1 following and unbounded following) order by n;
end
$$;
revoke all on function console.account_history(bigint) from public;
grant execute on function console.account_history(bigint) to tekil_support, tekil_auditor, tekil_admin;
