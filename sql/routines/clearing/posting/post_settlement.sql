-- needs: clearing/posting/settlement_leg clearing/posting/owner_account ledger/post_dated days/time_in_day unsettled/count_reserve
-- Posts each leg as one transaction, on its source's day. Call it once in a database transaction, so that accounts are locked in order.
create or replace function tekil.post_settlement(provider bigint, legs tekil.settlement_leg[], posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    accounts jsonb;
    one_day record;
begin
    if coalesce(cardinality(legs), 0) = 0 then
        return;
    end if;
    select jsonb_object_agg(concat(a.purpose, a.currency, a.merchant_id), tekil.owner_account(a.purpose, a.currency, provider, a.merchant_id))
      into accounts
      from (select distinct unnest(array[l.debit, l.credit]) as purpose, l.currency, l.merchant_id from unnest(legs) l order by 2, 1, 3) a;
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
               array_agg(tekil.debt_movement_of((accounts ->> concat('collection', n.currency, n.merchant_id))::bigint,
                             tekil.settlement_cause(n.payment_id, n.withdrawal_id, n.payout_id, n.line_id),
                             case n.credit when 'collection' then n.amount_minor else -n.amount_minor end))
                   filter (where 'collection' in (n.debit, n.credit)) as movements
          from noted n
         cross join lateral (select case when n.part like '%fee' then 'fee' when n.part like '%payout' then 'payout'
                                         when n.part in ('conversion', 'rounding', 'other_traffic', 'bank_entry') then n.part
                                         when n.debit in ('bank', 'merchant_bank', 'loans') then 'financing' else 'adjustment' end) k (kind)
         group by n.source_date order by n.source_date
    loop
        perform tekil.lock_accounts(array(select a.value::bigint from jsonb_each_text(accounts) a));
        perform tekil.post_dated(one_day.transactions, one_day.effects, tekil.time_in_day(one_day.source_date), one_day.movements);
    end loop;
    perform tekil.count_reserve(provider, l.currency, l.merchant_id, sum(l.amount_minor)::bigint, min(l.source_date))
       from unnest(legs) l where l.debit = 'reserve' group by l.currency, l.merchant_id;
end
$$;
revoke all on function tekil.post_settlement from public;
