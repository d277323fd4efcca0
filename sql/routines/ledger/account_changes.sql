-- needs: ledger/active_reservation compact/balance_reservation
-- What changed an account's posted and reserved money after `since`, in no order. The caller bounds the period, because every entry in it
-- is read. No index lists an account's ended reservations, so they are found by its debits and withdrawals, and among the newest 2,000
-- failed payments and refunds of each merchant that uses it.
create or replace function tekil.account_changes(account bigint, since timestamptz)
    returns table (at timestamptz, posted numeric, reserved numeric)
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    held constant tekil.account := (select a from tekil.account a where a.account_id = account);
begin
    return query
    with entries as materialized (
        select e.transaction_id, e.posted_at, e.amount_minor from tekil.ledger_entry e where e.account_id = account and e.posted_at > since),
    merchants as materialized (
        select m.merchant_id from tekil.merchant m
         where m.merchant_id = held.collection_of
            or exists (select from tekil.merchant_account g where g.merchant_id = m.merchant_id and g.account_id = account)),
    holders (id) as (
        select e.transaction_id from entries e where e.amount_minor < 0 and held.kind <> 'system'
        union select r.operation_id from tekil.active_reservation r where r.account_id = account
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
              order by r.created_at desc limit 2000)) f (id, account_id) where f.account_id = account)
    select e.posted_at, case held.normal_side when 'credit' then e.amount_minor::numeric else -e.amount_minor::numeric end, 0::numeric
      from entries e
    union all
    select c.at, 0, c.minor from holders h
     cross join lateral (select * from tekil.balance_reservation x where x.operation_id = h.id and x.account_id = account offset 0) r
     cross join lateral (values (r.created_at, r.amount_minor), (r.ended_at, -r.amount_minor)) c (at, minor) where c.at > since;
end
$$;
revoke all on function tekil.account_changes(bigint, timestamptz) from public;
