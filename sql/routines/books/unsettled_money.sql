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
        with share as (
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
          from (select tekil.unreported_minor(merchant, of_currency, direct) as amount_minor
                union all select tekil.undue_minor(merchant, of_currency, direct)
                union all select * from reserve
                union all select tekil.awaited_payouts(merchant, of_currency) where direct <> '{}') p);
end
$$;

-- The stored sums that count for a merchant: its own totals, and other merchants' payments into its accounts.
create or replace function tekil.unsettled_sums(merchant bigint, of_currency text, left_out bigint[], reported boolean)
    returns numeric
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    -- A merchant with many wallets starts from the other merchants' sums, unless those are many too.
    starts_from_sums constant boolean :=
        exists (select from tekil.merchant_account g where g.merchant_id = merchant offset 100)
        and not exists (select from tekil.sums_of_others(merchant) offset 10000);
begin
    return (
        select coalesce(sum(s.amount_minor), 0)
          from (select * from tekil.unsettled_sum x
                 where x.merchant_id = merchant and x.currency = of_currency and x.account_id = 0
                union all
                select o.* from tekil.sums_of_others(merchant) o
                 where starts_from_sums and o.currency = of_currency
                   and (select true from tekil.merchant_account g
                         where g.merchant_id = merchant and g.account_id = o.account_id)
                union all
                select o.* from tekil.merchant_account g
                 cross join lateral (select * from tekil.unsettled_sum x where x.account_id = g.account_id offset 0) o
                 where not starts_from_sums and g.merchant_id = merchant
                   and o.merchant_id <> merchant and o.currency = of_currency) s
         where s.is_reported = reported and s.provider_id <> all (left_out));
end
$$;

-- The sums of all other merchants, as two ranges of the primary key.
create or replace function tekil.sums_of_others(merchant bigint) returns setof tekil.unsettled_sum
    language sql stable
as $$
    select * from tekil.unsettled_sum x where x.merchant_id < merchant
    union all
    select * from tekil.unsettled_sum x where x.merchant_id > merchant
$$;

-- Whether money that `owner` received in an account counts for a merchant's limit.
create or replace function tekil.counts_for(merchant bigint, owner bigint, account bigint) returns boolean
    language sql stable
    return owner = merchant or (select true from tekil.merchant_account g
                                 where g.merchant_id = merchant and g.account_id = account) is true;

-- The payments that no report lists yet, other than at the providers `left_out`. The stored sums are corrected for the
-- few payments that differ from their stored items: those that have just changed, and those with a journal entry or a
-- reservation. A payment whose remainder is negative counts as zero.
create or replace function tekil.unreported_minor(merchant bigint, of_currency text, left_out bigint[]) returns numeric
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    queued constant uuid[] := array(select * from tekil.queued_payments(merchant, of_currency));
begin
    return tekil.unsettled_sums(merchant, of_currency, left_out, false) + (
        with journal as materialized (
            select substr(x.item_subject, 9)::uuid as operation_id, x.item_kind as kind, x.amount_minor
              from tekil.journal_line x where x.item_subject like 'payment/%' and x.currency = of_currency),
        reserved as materialized (select * from tekil.reserved_of_payments()),
        -- The payments whose stored items may differ from the truth.
        corrected as (
            select o.operation_id, bool_or(o.is_queued) as is_queued
              from (select unnest(queued), true
                    union all select j.operation_id, false from journal j
                    union all select r.operation_id, false from reserved r
                    union all select x.operation_id, false from tekil.clearing_open_item x
                               where (select tekil.is_backfilling('sum_open_items')) and x.is_summed is null
                   ) o (operation_id, is_queued)
             group by o.operation_id),
        -- Their stored items, and the recomputed ones that replace those of a queued payment.
        item as (
            select i.*, not o.is_queued as is_current
              from corrected o
             cross join lateral (select * from tekil.clearing_open_item x
                                  where x.operation_id = o.operation_id offset 0) i
            union all
            select i.*, true from tekil.payment_clearing_items(queued) i),
        item_or_journal as (
            select i.operation_id, i.kind, i.amount_minor, i.is_summed, i.is_current from item i
             where i.currency = of_currency and tekil.is_unreported_money(i.kind, i.account_id)
               and i.provider_id <> all (left_out) and tekil.counts_for(merchant, i.merchant_id, i.account_id)
            union all
            select j.operation_id, j.kind, j.amount_minor, null, null from journal j),
        -- The amount in the stored sums, and the true one. A journal entry counts only with a current item of its kind.
        by_kind as (
            select k.operation_id, sum(k.amount_minor) filter (where k.is_summed) as summed_minor,
                   case when bool_or(k.is_current) then sum(k.amount_minor) filter (where k.is_current is not false) end
                       as true_minor
              from item_or_journal k group by k.operation_id, k.kind),
        by_payment as (
            select sum(x.summed_minor) as summed_minor, sum(x.true_minor) as true_minor
              from (table by_kind union all select r.operation_id, null, -r.amount_minor from reserved r) x
             group by x.operation_id)
        select coalesce(sum(greatest(p.true_minor, 0) - greatest(p.summed_minor, 0)), 0) from by_payment p);
end
$$;

-- The payments that count for a merchant, and have changed since their items were stored. Its caller inlines it.
create or replace function tekil.queued_payments(merchant bigint, of_currency text) returns setof uuid
    language sql stable
as $$
    select c.operation_id from (select distinct x.operation_id from tekil.clearing_change x) c
     cross join lateral (select * from tekil.payment x where x.operation_id = c.operation_id offset 0) p
     where p.currency = of_currency and tekil.counts_for(merchant, p.merchant_id, p.collection_account_id)
$$;

-- The amounts that refunds and cases have reserved of payments, which are missing from the available money already.
-- Its caller inlines it.
create or replace function tekil.reserved_of_payments() returns table (operation_id uuid, amount_minor bigint)
    language sql stable
as $$
    select r.operation_id, r.amount_minor from tekil.refund r
     where r.status in ('Processing', 'Unknown') and r.charge_reference is null
    union all
    select c.operation_id, h.wanted_minor from tekil.case_hold h
     cross join lateral (select * from tekil.reconciliation_case x where x.case_id = h.case_id offset 0) c
     where c.kind in ('late_decline', 'unexpected_refund') and c.line_id is null
$$;

-- The reported money that is not available yet, other than at the providers `left_out`. An account whose sum is
-- negative counts as zero, because its refunds have lowered its balance already.
create or replace function tekil.undue_minor(merchant bigint, of_currency text, left_out bigint[]) returns numeric
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    total numeric := tekil.unsettled_sums(merchant, of_currency, left_out, true);
begin
    total := total - (
        select coalesce(sum(least(a.amount_minor, 0)), 0)
          from (select distinct x.account_id from tekil.unsettled_sum x
                 where x.amount_minor < 0 and x.currency = of_currency and x.account_id <> 0) n
         cross join lateral (
             select sum(s.amount_minor) as amount_minor from tekil.unsettled_sum s
              where s.account_id = n.account_id and s.is_reported and s.provider_id <> all (left_out)
                and tekil.counts_for(merchant, s.merchant_id, s.account_id)) a);
    if tekil.is_backfilling('sum_unsettled_lines') then -- until then, nothing offsets those lines
        total := total + (
            select coalesce(sum(u.amount_minor), 0) from tekil.unsettled_line u
             where u.provider_id is null and u.amount_minor > 0
               and tekil.counts_for(merchant, u.merchant_id, u.account_id)
               and (select a.currency from tekil.account a where a.account_id = u.account_id) = of_currency
               and (left_out = '{}' or (select l.provider_id from tekil.settlement_line l
                                         where l.line_id = u.line_id) <> all (left_out)));
    end if;
    return total;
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
                                       where x.payout_id = p.payout_id
                                         and x.part in ('merchant_payout', 'written_off_payout')) l
                  where p.provider_id = v.provider_id and p.currency = of_currency and c.merchant_id = merchant
                    and c.posted_minor <> p.amount_minor) t
             cross join lateral (
                 select coalesce(sum(c.at_risk_minor), 0) as debit_minor from tekil.reconciliation_case c
                  where c.kind = 'suspense' and c.state = 'open' and c.provider_id = v.provider_id and c.currency = of_currency
                    and (c.facts ->> 'amountMinor')::bigint < 0) s
             where v.payout_merchant_id = merchant);
end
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
    insert into tekil.unsettled_line (line_id, merchant_id, account_id, amount_minor, since, available_on, provider_id)
    select l.line_id, p.merchant_id,
           case when k.is_converted then tekil.collection_account(p.merchant_id, c.currency) else p.collection_account_id end,
           case when c.currency <> p.currency and not k.is_converted then l.amount_minor
                else c.claimed_minor - c.adjusted_minor - case when owners.merchant_pays_fees then c.fee_minor else 0 end end,
           p.created_at, l.available_on, file.provider_id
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

-- Makes a batch of lines whose day has come withdrawable, unless a fee, a reserve or a payout of their provider is
-- still to be posted. False if there is none.
create or replace function tekil.settle_due_lines(most int) returns boolean
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set enable_sort = off
    set jit = off
as $$
declare
    today constant date := tekil.business_day(clock_timestamp());
begin
    with ready as (
        select v.provider_id from tekil.provider v
        except
        select f.provider_id from tekil.settlement_file f
         where f.cleared_line is not null and f.state = 'imported' and f.consequences <> 'held'
        except
        select p.provider_id from tekil.clearing_payout c join tekil.payout p using (payout_id) where c.is_due)
    delete from tekil.unsettled_line u
     where u.ctid = any (array(select x.ctid from tekil.unsettled_line x
                                where x.provider_id = any (array(table ready)) and x.available_on <= today
                                order by x.provider_id, x.available_on limit 10 * most for update skip locked));
    return found;
end
$$;
