-- needs: unsettled/awaited_payouts clearing/report/payment_clearing_items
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
revoke all on function tekil.unsettled_minor from public;
