-- The card money that providers have not made available yet.

-- The card money that providers have not made available yet: unreported payments, lines before their value date, and
-- reserves. It covers the merchant's payments, and other merchants' payments into its accounts.
-- With operator_pays, everything at a provider that pays the merchant directly counts, since the operator never gets it.
create or replace function tekil.unsettled_minor(merchant bigint, of_currency text, operator_pays boolean) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    direct constant bigint[] := array(
        select v.provider_id from tekil.provider v where operator_pays and v.payout_merchant_id = merchant);
begin
    return (
        with item as (
            select * from tekil.clearing_open_item i
             where not exists (select from tekil.clearing_change c where c.operation_id = i.operation_id)
            union all
            select * from tekil.payment_clearing_items(array(select c.operation_id from tekil.clearing_change c))),
        journal as (
            select substr(x.item_subject, 9)::uuid as operation_id, x.item_kind as kind, x.currency,
                   sum(x.amount_minor) as amount_minor
              from tekil.journal_line x where x.item_subject like 'payment/%' group by 1, 2, 3),
        -- A refund or a case has reserved this much of a payment, so it is missing from the available money already.
        reserved as (
            select r.operation_id, r.amount_minor from tekil.refund r
             where r.status in ('Processing', 'Unknown') and r.charge_reference is null
            union all
            select c.operation_id, h.wanted_minor from tekil.case_hold h join tekil.reconciliation_case c using (case_id)
             where c.kind in ('late_decline', 'unexpected_refund') and c.line_id is null),
        unreported as (
            select sum(p.amount_minor) as amount_minor
              from (select i.operation_id, i.amount_minor + coalesce(j.amount_minor, 0)
                      from item i left join journal j using (operation_id, kind, currency)
                     where i.currency = of_currency and i.account_id is not null and i.kind <> 'unmatched_line'
                       and i.provider_id <> all (direct)
                       and (i.merchant_id = merchant
                            or exists (select from tekil.merchant_account g
                                        where g.merchant_id = merchant and g.account_id = i.account_id))
                    union all
                    select r.operation_id, -r.amount_minor from reserved r) p (operation_id, amount_minor)
             group by p.operation_id),
        not_yet_due as (
            select sum(u.amount_minor) as amount_minor
              from tekil.unsettled_line u
             where (u.merchant_id = merchant or exists (select from tekil.merchant_account g
                                                         where g.merchant_id = merchant and g.account_id = u.account_id))
               and (direct = '{}'
                    or (select l.provider_id from tekil.settlement_line l where l.line_id = u.line_id) <> all (direct))
             group by u.account_id
            having (select a.currency from tekil.account a where a.account_id = u.account_id) = of_currency),
        share as (
            select s.currency,
                   sum(s.reserve_minor) filter (where s.merchant_id = merchant) as own_minor,
                   coalesce(sum(s.reserve_minor - s.foreign_held_minor) filter (where s.merchant_id = 0), 0) as shared_minor,
                   sum(s.paid_minor) filter (where s.merchant_id = merchant and s.paid_currency = of_currency) as paid_minor,
                   sum(s.sales_minor) filter (where s.merchant_id = merchant) as sales_minor,
                   sum(s.sales_minor) as all_sales_minor
              from tekil.provider_share s group by s.provider_id, s.currency),
        -- A reserve that names no payment is divided by reported sales. Those also convert it to the payments' currency.
        reserve as (
            select ceil(coalesce(s.own_minor * s.paid_minor / nullif(s.sales_minor, 0)
                                     + s.shared_minor * s.paid_minor / nullif(s.all_sales_minor, 0),
                                 case s.currency when of_currency then s.own_minor end)) as amount_minor
              from share s where s.paid_minor > 0 or s.sales_minor = 0)
        -- A part that is negative, such as an unreported refund, has lowered the balance already.
        select coalesce(sum(p.amount_minor) filter (where p.amount_minor > 0), 0)
          from (select * from unreported
                union all select * from not_yet_due
                union all select * from reserve
                union all select tekil.awaited_payouts(merchant, of_currency) where direct <> '{}') p);
end
$$;

-- What providers that pay a merchant directly still hold, apart from reserves: their clearing balances, less the payouts in transit,
-- which have already lowered the merchant's balance. A debit in suspense has not lowered it, so it still counts.
create or replace function tekil.awaited_payouts(merchant bigint, of_currency text) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select sum(greatest((select b.available_minor from tekil.account_balance b where b.account_id = a.account_id) - t.amount_minor, 0)
                       + s.debit_minor)
              from tekil.provider v
              join tekil.account a on a.kind = 'system' and a.purpose = 'clearing' and a.provider_id = v.provider_id and a.currency = of_currency
             cross join lateral (
                 select coalesce(sum(l.debited_minor + c.foreign_minor - c.rounding_minor - c.posted_minor), 0) as amount_minor
                   from tekil.payout p join tekil.clearing_payout c using (payout_id)
                  cross join lateral (select coalesce(sum(x.amount_minor), 0) as debited_minor from tekil.posted_leg x
                                       where x.payout_id = p.payout_id and x.part = 'merchant_payout') l
                  where p.provider_id = v.provider_id and p.currency = of_currency and c.merchant_id = merchant
                    and c.posted_minor <> p.amount_minor) t
             cross join lateral (
                 select coalesce(sum(c.at_risk_minor), 0) as debit_minor from tekil.reconciliation_case c
                  where c.kind = 'suspense' and c.state = 'open' and c.provider_id = v.provider_id and c.currency = of_currency
                    and (c.facts ->> 'amountMinor')::bigint < 0) s
             where v.payout_merchant_id = merchant);
end
$$;

-- Adds to what a provider holds back of a merchant's money, or of all its merchants' if none is named.
create or replace function tekil.count_reserve(provider bigint, of_currency text, merchant bigint, amount_minor bigint, day date) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.provider_share as s (provider_id, currency, merchant_id, paid_currency, reserve_minor, reserve_since)
    values (provider, of_currency, coalesce(merchant, 0), of_currency, amount_minor, day - 1)
    on conflict (provider_id, currency, merchant_id, paid_currency) do update
       set reserve_minor = s.reserve_minor + excluded.reserve_minor,
           foreign_held_minor = least(s.foreign_held_minor, greatest(s.reserve_minor + excluded.reserve_minor, 0)),
           reserve_since = case when s.reserve_minor = 0 then excluded.reserve_since else s.reserve_since end
$$;

-- Notes the money of these lines that is not available yet. A line without a value date has that of its file's payout; failing that,
-- it waits for a dated report, or 30 days. Tekil's own file format lists booked money. A merchant who withdraws only settled money
-- gets rows for available sales too, which last until the file's reserves and payouts are posted.
create or replace function tekil.note_unsettled(file tekil.settlement_file, line_ids bigint[], owners tekil.line_owners) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    today constant date := tekil.business_day(clock_timestamp());
    file_day constant date := case file.profile when 'tekil-bank' then today
                                   else (select max(p.pays_on) from tekil.payout p where p.file_id = file.file_id) end;
    strict_merchants constant bigint[] := array(select m.merchant_id from tekil.merchant m where m.withdraws_settled_only);
begin
    insert into tekil.unsettled_line
    select l.line_id, p.merchant_id,
           case when k.is_converted then tekil.collection_account(p.merchant_id, c.currency) else p.collection_account_id end,
           case when c.currency <> p.currency and not k.is_converted then l.amount_minor
                else c.claimed_minor - c.adjusted_minor - case when owners.merchant_pays_fees then c.fee_minor else 0 end end,
           p.created_at, l.available_on
      from (select x.*, coalesce(x.value_date, file_day, coalesce(x.event_at::date, x.booking_date, today) + 30) as available_on
              from tekil.settlement_line x where x.line_id = any (line_ids) and x.payment_id is not null) l
     cross join lateral (select * from tekil.clearing_line x where x.line_id = l.line_id offset 0) c
     cross join lateral (select * from tekil.payment x where x.operation_id = l.payment_id offset 0) p
     cross join lateral (select c.currency <> p.currency and owners.payout_merchant is not null as is_converted) k
     where (l.available_on > today or cardinality(strict_merchants) > 0) and c.claimed_minor <> 0 and p.source <> 'account'
       and (l.available_on > today or l.kind = 'sale' and p.merchant_id = any (strict_merchants))
    on conflict (line_id) do update set merchant_id = excluded.merchant_id, account_id = excluded.account_id;
    update tekil.unsettled_line u set available_on = l.value_date
      from tekil.clearing_line c join tekil.settlement_line l using (line_id)
      join tekil.settlement_line o on o.payment_id = l.payment_id and o.kind = l.kind and o.value_date is null
     where c.line_id = any (line_ids) and c.claimed_minor = 0 and l.value_date is not null and u.line_id = o.line_id;
end
$$;

-- Makes a batch of lines whose day has come withdrawable, unless a fee, a reserve or a payout of their provider is still to be posted.
-- False if there is none.
create or replace function tekil.settle_due_lines(most int) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    today constant date := tekil.business_day(clock_timestamp());
begin
    with busy as materialized (
        select f.provider_id from tekil.settlement_file f where f.cleared_line is not null and f.state = 'imported' and f.consequences <> 'held'
        union
        select p.provider_id from tekil.clearing_payout c join tekil.payout p using (payout_id) where c.is_due)
    delete from tekil.unsettled_line u
     where u.line_id = any (array(
               select x.line_id from tekil.unsettled_line x
                where x.available_on <= today
                  and not exists (select from busy b where b.provider_id = (select l.provider_id from tekil.settlement_line l where l.line_id = x.line_id))
                order by x.available_on limit 10 * most for update skip locked));
    return found;
end
$$;

-- Takes the sales of voided lines out of the sums by which a provider's reserve is divided among its merchants.
-- tekil.note_lines has added them, and adds them again if they are imported again.
create or replace function tekil.uncount_sales(line_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
begin
    update tekil.provider_share s
       set sales_minor = greatest(0, s.sales_minor - v.sales_minor), paid_minor = greatest(0, s.paid_minor - v.paid_minor)
      from (select c.provider_id, c.currency, p.merchant_id,
                   case when x.payout_merchant_id is null then p.currency else c.currency end as paid_currency,
                   sum(c.claimed_minor) as sales_minor,
                   sum(case when x.payout_merchant_id is null then l.amount_minor else c.claimed_minor end) as paid_minor
              from unnest(line_ids) i (line_id)
              join tekil.clearing_line c using (line_id)
              join tekil.settlement_line l using (line_id)
              join tekil.payment p on p.operation_id = l.payment_id
              join tekil.provider x on x.provider_id = c.provider_id
             where l.kind = 'sale' and c.claimed_minor > 0
             group by 1, 2, 3, 4) v
     where (s.provider_id, s.currency, s.merchant_id, s.paid_currency)
           = (v.provider_id, v.currency, v.merchant_id, v.paid_currency);
end
$$;
