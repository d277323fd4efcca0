-- needs: console/version ledger/account_balance compact/balance_reservation
-- An account's available and reserved money at 121 instants up to now, counted back from its balance. The period is at most 30 days, and
-- shorter for a busy account: at most 20,000 entries and 1,000 debits. No index lists an account's ended reservations, so they are found
-- by its debits and withdrawals, and among the newest 2,000 failed payments and refunds of each merchant that uses it.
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
    with entries as materialized (
        select e.transaction_id, e.posted_at, e.amount_minor from tekil.ledger_entry e where e.account_id = account and e.posted_at > since),
    merchants as materialized (
        select m.merchant_id from tekil.merchant m
         where m.merchant_id = held.collection_of
            or exists (select from tekil.merchant_account g where g.merchant_id = m.merchant_id and g.account_id = account)),
    holders (id) as (
        select e.transaction_id from entries e where e.amount_minor < 0
        union select r.operation_id from console.active_reservation r where r.account_id = account
        union (select w.withdrawal_id from tekil.withdrawal w where w.account_id = account order by w.created_at desc limit 1000)
        union select f.id from merchants m cross join lateral (
            (select p.operation_id, p.account_id from tekil.payment p
              where p.merchant_id = m.merchant_id and (p.decline_code is not null or p.failure_code is not null) and p.stage is null
              order by p.created_at desc nulls last limit 2000)
            union all
            (select p.operation_id, p.account_id from unnest('{Failed,Canceled}'::text[]) s (stage) cross join lateral (
                 select * from tekil.payment x where x.merchant_id = m.merchant_id and x.stage = s.stage and x.stage <> 'Completed'
                  order by x.created_at desc nulls last limit 2000) p)
            union all
            (select r.refund_id, r.account_id from tekil.refund r
              where r.merchant_id = m.merchant_id and r.status = 'Failed' and r.charge_reference is null and isfinite(r.created_at)
              order by r.created_at desc limit 2000)) f (id, account_id) where f.account_id = account),
    changes (at, posted, reserved) as (
        select e.posted_at, case held.normal_side when 'credit' then e.amount_minor::numeric else -e.amount_minor::numeric end, 0 from entries e
        union all
        select c.at, 0, c.minor from holders h
         cross join lateral (select * from tekil.balance_reservation x where x.operation_id = h.id and x.account_id = account offset 0) r
         cross join lateral (values (r.created_at, r.amount_minor), (r.ended_at, -r.amount_minor)) c (at, minor) where c.at > since),
    slices as (
        select least(ceil(extract(epoch from c.at - since) / extract(epoch from step))::int, steps) as slice,
               sum(c.posted) as posted, sum(c.reserved) as reserved from changes c group by 1)
    select (extract(epoch from since + step * n) * 1000000)::bigint,
           b.available_minor - coalesce(sum(s.posted - s.reserved) over later, 0), b.reserved_minor - coalesce(sum(s.reserved) over later, 0)
      from (select * from tekil.account_balance x where x.account_id = account offset 0) b
     cross join generate_series(0, steps) n left join slices s on s.slice = n
    window later as (order by n rows between 1 following and unbounded following) order by n;
end
$$;
revoke all on function console.account_history(bigint) from public;
grant execute on function console.account_history(bigint) to tekil_support, tekil_auditor, tekil_admin;
