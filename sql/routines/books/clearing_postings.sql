-- Posts the legs of reports and statements, each on the day of its source.

-- Posts each leg as one transaction, on its source's day. Call it once in a database transaction, so that accounts are locked in order.
create or replace function tekil.post_settlement(provider bigint, legs tekil.settlement_leg[], posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    accounts jsonb;
    one_day record;
    movements tekil.debt_movement[];
begin
    if coalesce(cardinality(legs), 0) = 0 then
        return;
    end if;
    accounts := tekil.leg_accounts(provider, legs);
    for one_day in
        with noted as (
            insert into tekil.settlement_posting
            select coalesce(l.transaction_id, gen_random_uuid()), l.part, l.debit, l.credit, l.amount_minor, l.currency, l.source_date, l.merchant_id,
                   l.payment_id, l.line_id, l.payout_id, l.withdrawal_id, l.file_id, l.reference, l.foreign_from, provider
              from unnest(legs) l
            returning *)
        select n.source_date,
               array_agg(row (n.transaction_id, k.kind, case when k.kind in ('fee', 'conversion') then n.payment_id end, null,
                              posted_by)::tekil.transaction_row) as transactions,
               array_agg(row (n.transaction_id, 'entry', 1, accounts ->> concat(n.debit, n.currency, n.merchant_id), -n.amount_minor, n.currency,
                              null)::tekil.effect_row)
               || array_agg(row (n.transaction_id, 'entry', 2, accounts ->> concat(n.credit, n.currency, n.merchant_id), n.amount_minor, n.currency,
                                 null)::tekil.effect_row) as effects,
               array_agg(n.transaction_id) filter (where 'collection' in (n.debit, n.credit)) as of_merchants
          from noted n
         cross join lateral (select case when n.part like '%fee' then 'fee' when n.part like '%payout' then 'payout'
                                         when n.part in ('conversion', 'rounding', 'other_traffic', 'bank_entry') then n.part
                                         when n.debit in ('bank', 'merchant_bank', 'loans') then 'financing' else 'adjustment' end) k (kind)
         group by n.source_date order by n.source_date
    loop
        movements := array(
            select tekil.debt_movement_of((accounts ->> concat('collection', n.currency, n.merchant_id))::bigint,
                       tekil.settlement_cause(coalesce(s.payment_id, n.payment_id), n.withdrawal_id, n.payout_id, n.line_id),
                       case n.credit when 'collection' then 1 else -1 end * coalesce(s.amount_minor, n.amount_minor))
              from unnest(one_day.of_merchants) t (id)
             cross join lateral (select * from tekil.settlement_posting x where x.transaction_id = t.id offset 0) n
              left join lateral (select * from tekil.batched_fee x where x.transaction_id = t.id offset 0) s on true);
        perform tekil.lock_accounts(array(select a.value::bigint from jsonb_each_text(accounts) a));
        perform tekil.post_dated(one_day.transactions, one_day.effects, one_day.source_date, movements,
                                 payment => null, is_urgent => false);
    end loop;
    perform tekil.count_reserve(provider, l.currency, l.merchant_id, sum(l.amount_minor)::bigint, min(l.source_date))
       from unnest(legs) l where l.debit = 'reserve' group by l.currency, l.merchant_id;
end
$$;

-- What must be posted to get from `posted` to `wanted`. A part that is posted keeps its accounts, whatever the settings are now.
create or replace function tekil.missing_legs(wanted tekil.settlement_leg[], posted tekil.settlement_leg[]) returns tekil.settlement_leg[]
    language sql immutable
    set search_path = pg_catalog
as $$
    select array(
        select tekil.leg(d.part, (d.first).debit, (d.first).credit, d.amount_minor, d.currency, d.source_date, (d.first).merchant_id, d.payment_id,
                         d.line_id, d.payout_id, d.withdrawal_id, (d.first).file_id, (d.first).reference, (d.first).foreign_from)
          from (select l.part, l.currency, l.source_date, l.payment_id, l.line_id, l.payout_id, l.withdrawal_id,
                       sum(x.sign * l.amount_minor)::bigint as amount_minor, (array_agg(x.leg order by x.is_undone, x.sign))[1] as first
                  from (select 1 as sign, w as leg, false as is_undone from unnest(wanted) w
                        union all
                        select -1, p, sum(p.amount_minor) over (partition by p.part, p.currency, p.line_id, p.debit, p.merchant_id) = 0
                          from unnest(posted) p) x
                 cross join lateral (select (x.leg).*) l group by 1, 2, 3, 4, 5, 6, 7) d
         where d.amount_minor <> 0 order by d.source_date, d.line_id, d.part)
$$;

-- The accounts of these legs, by purpose, currency and merchant. Only a collection account depends on the merchant.
create or replace function tekil.leg_accounts(provider bigint, legs tekil.settlement_leg[]) returns jsonb
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
begin
    return (
        with side as (
            select distinct unnest(array[l.debit, l.credit]) as purpose, l.currency, l.merchant_id from unnest(legs) l),
        owner as (
            select s.purpose, s.currency, case s.purpose when 'collection' then s.merchant_id end as merchant_id,
                   array_agg(concat(s.purpose, s.currency, s.merchant_id)) as keys
              from side s group by 1, 2, 3 order by 2, 1, 3),
        found as materialized (
            select o.keys,
                   coalesce((select a.account_id from tekil.account a
                              where a.collection_of = o.merchant_id and a.currency = o.currency and a.status = 'open'),
                            tekil.owner_account(o.purpose, o.currency, provider, o.merchant_id)) as account_id
              from owner o)
        select jsonb_object_agg(k.key, f.account_id) from found f, unnest(f.keys) k (key));
end
$$;

-- The account of a purpose, opened when first needed. Suspense replaces a closed collection account.
create or replace function tekil.owner_account(purpose text, currency text, provider bigint, merchant bigint) returns bigint
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    collection constant bigint := case purpose when 'collection' then tekil.collection_account(merchant, currency) end;
begin
    return coalesce((select a.account_id from tekil.account a where a.account_id = collection and a.status = 'open'),
                    tekil.system_account(replace(purpose, 'collection', 'suspense'), currency, case purpose when 'clearing' then provider end));
end
$$;

-- The settlement postings that no void has reversed.
create or replace view tekil.posted_leg as
select tekil.leg(p.part, p.debit, p.credit, p.amount_minor, p.currency, p.source_date, p.merchant_id, p.payment_id, p.line_id, p.payout_id,
                 p.withdrawal_id, p.file_id, p.reference, p.foreign_from) as leg, p.*
  from tekil.settlement_posting p where not exists (select from tekil.voided_posting v where v.transaction_id = p.transaction_id);

-- One posting of a report or a statement. debit and credit are purposes of accounts, and collection is merchant_id's. A negative
-- amount posts the reverse. file_id is set if the amount comes from another file than the line. foreign_from is the day from which
-- a merchant's payouts may include this money, which is not the merchant's. The folder's README lists the parts.
create type tekil.settlement_leg as (
    transaction_id uuid, part text, debit text, credit text, amount_minor bigint, currency text, source_date date,
    merchant_id bigint, payment_id uuid, line_id bigint, payout_id uuid, withdrawal_id uuid, file_id bigint,
    reference text, foreign_from date);

create or replace function tekil.leg(part text, debit text, credit text, amount_minor bigint, currency text, source_date date,
    merchant_id bigint default null, payment_id uuid default null, line_id bigint default null, payout_id uuid default null,
    withdrawal_id uuid default null, file_id bigint default null, reference text default null, foreign_from date default null,
    id uuid default null) returns tekil.settlement_leg
    language sql immutable parallel safe
    return row (id, part, debit, credit, amount_minor, currency, source_date, merchant_id, payment_id, line_id, payout_id, withdrawal_id, file_id,
                reference, foreign_from)::tekil.settlement_leg;
