-- needs: unsettled/awaited_payouts clearing/report/payment_clearing_items ledger/account_balance
-- The card money that providers have not made available, by the account that it was credited to: unreported payments, lines before
-- their value date, and reserves. A reserve that names no payment is divided by reported sales. spent_minor has left that account.
-- It covers the merchant's payments, and other merchants' payments into `accounts`. With operator_pays, everything at a provider
-- that pays the merchant directly counts too, because the operator never receives it.
create or replace function tekil.unsettled_money(merchant bigint, of_currency text, accounts bigint[], operator_pays boolean)
    returns table (account_id bigint, amount_minor bigint, spent_minor bigint, since timestamptz)
    language plpgsql stable rows 10
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
declare
    collection constant bigint := (select a.account_id from tekil.account a where a.collection_of = merchant and a.currency = of_currency);
    direct constant bigint[] := array(select v.provider_id from tekil.provider v where operator_pays and v.payout_merchant_id = merchant);
begin
    return query
    with items as (
        select * from tekil.clearing_open_item i where not exists (select from tekil.clearing_change c where c.operation_id = i.operation_id)
        union all
        select * from tekil.payment_clearing_items(array(select c.operation_id from tekil.clearing_change c))),
    parts (account_id, amount_minor, since) as (
        select i.account_id, sum(i.amount_minor + coalesce(j.amount_minor, 0)), min(i.since) - interval '1 second'
          from items i
          left join (select substr(x.item_subject, 9)::uuid as operation_id, x.item_kind as kind, x.currency, sum(x.amount_minor) as amount_minor
                       from tekil.journal_line x where x.item_subject like 'payment/%' group by 1, 2, 3) j using (operation_id, kind, currency)
         where i.currency = of_currency and i.account_id is not null and (i.merchant_id = merchant or i.account_id = any (accounts))
           and i.kind <> 'unmatched_line' and i.provider_id <> all (direct)
         group by i.account_id, i.operation_id
        union all
        select u.account_id, sum(u.amount_minor), min(u.since) from tekil.unsettled_line u
         where (u.merchant_id = merchant or u.account_id = any (accounts))
           and (direct = '{}' or (select l.provider_id from tekil.settlement_line l where l.line_id = u.line_id) <> all (direct))
         group by u.account_id
        union all
        select collection, tekil.awaited_payouts(merchant, of_currency), '-infinity' where direct <> '{}'
        union all
        select collection, ceil(coalesce(r.own_minor * r.paid_minor / nullif(r.sales_minor, 0) + r.shared_minor * r.paid_minor / nullif(r.all_minor, 0),
                                         case r.currency when of_currency then r.own_minor end)), r.since
          from (select s.currency, sum(s.reserve_minor) filter (where s.merchant_id = merchant) as own_minor,
                       coalesce(sum(s.reserve_minor - s.foreign_held_minor) filter (where s.merchant_id = 0), 0) as shared_minor,
                       sum(s.paid_minor) filter (where s.merchant_id = merchant and s.paid_currency = of_currency) as paid_minor,
                       sum(s.sales_minor) filter (where s.merchant_id = merchant) as sales_minor, sum(s.sales_minor) as all_minor,
                       min(s.reserve_since) filter (where s.merchant_id in (0, merchant) and s.reserve_minor > 0) as since
                  from tekil.provider_share s group by s.provider_id, s.currency) r
         where r.paid_minor > 0 or r.sales_minor = 0
        union all
        select collection, d.owed_minor, null from tekil.debt d where d.account_id = collection) -- such as the fees of wallet top-ups
    select p.account_id, p.amount_minor, greatest(p.amount_minor - coalesce(b.available_minor, 0), 0)::bigint, p.since
      from (select x.account_id, sum(x.amount_minor)::bigint as amount_minor, min(x.since) as since from parts x where x.amount_minor > 0 group by 1) p
      left join lateral (select * from tekil.account_balance x where x.account_id = p.account_id offset 0) b on true
     where p.account_id is null or (select a.currency from tekil.account a where a.account_id = p.account_id) = of_currency;
end
$$;
revoke all on function tekil.unsettled_money from public;
