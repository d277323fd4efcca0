-- needs: clearing/clearing_id clearing/posting/settlement_leg clearing/lines/line_owners clearing/lines/line_day settlement/files/told_elsewhere
-- Notes which of these lines of one file pass through clearing, and returns their fees, once per line. Lines of payments from accounts
-- do not. A line without an operation does, unless the file's first thousand payments are all from accounts.
create or replace function tekil.note_lines(file tekil.settlement_file, line_ids bigint[], owners tekil.line_owners) returns tekil.settlement_leg[]
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    fees tekil.settlement_leg[];
begin
    with lines as materialized (
        select l.line_id, l.payment_id, coalesce(l.fee_currency, m.currency) as fee_currency, m.currency,
               l.other_refs ->> 'payout' as reference, t.is_repeated, l.kind, l.amount_minor, p.currency as paid_currency,
               case l.currency when m.currency then l.amount_minor else coalesce(l.settled_minor, m.net_minor + coalesce(l.fee_minor, 0)) end as gross_minor,
               coalesce(p.merchant_id, (select x.merchant_id from tekil.withdrawal x where x.withdrawal_id = l.withdrawal_id)) as merchant_id,
               tekil.line_day(l.event_at, coalesce(l.booking_date, l.value_date), owners.file_zone, owners.ledger_zone) as day, l.value_date,
               coalesce(l.settled_minor, l.amount_minor) - coalesce(l.fee_minor, 0) - coalesce((l.other_refs ->> 'reserveMinor')::bigint, 0)
                   - m.net_minor as excess_minor,
               coalesce(l.net_remainder, 0) - coalesce(case when l.payment_id is not null then l.other_refs ->> 'itemRemainder' end::int, 0) as remainder,
               -- A payment's only line needs nothing of tekil.claim_amounts.
               p.is_only and l.kind = 'sale' and l.currency = m.currency and l.settled_minor is null and l.other_refs -> 'reserveMinor' is null as is_plain,
               case when l.kind = 'payout' then 0 else m.net_minor end as net_minor,
               case when t.has_fee then 0
                    -- Its dispute posts the fee, which an event may have reported first.
                    when l.kind in ('chargeback', 'chargeback_reversal') and l.payment_id is not null and l.amount_minor <> 0
                         and not t.is_repeated then 0
                    when l.kind in ('fee', 'tax') then -m.net_minor else coalesce(l.fee_minor, 0) end as fee_minor
          from unnest(line_ids) i (line_id)
         cross join lateral (select x from tekil.settlement_line x where x.line_id = i.line_id offset 0) w (whole)
         cross join lateral (select (w.whole).*) l
          left join lateral (select x.merchant_id, x.source, x.currency,
                                    not exists (select from tekil.settlement_line o where o.payment_id = l.payment_id and o.line_id <> l.line_id offset 0) as is_only
                               from tekil.payment x where x.operation_id = l.payment_id offset 0) p on true
         cross join lateral (select coalesce(l.net_currency, l.settled_currency, l.currency, l.fee_currency) as currency,
                    coalesce(l.net_minor, coalesce(l.settled_minor, l.amount_minor, 0) - coalesce(l.fee_minor, 0)) as net_minor) m
         -- Another report may list the same movement, with or without its fee.
         cross join lateral (
             select count(*) > 0 as is_repeated, bool_or(o.fee_minor is not null) as has_fee
               from tekil.told_elsewhere(w.whole) e (file_id)
               left join lateral (
                   select x.* from tekil.settlement_line x where x.payment_id = l.payment_id
                   union all
                   select x.* from tekil.settlement_line x
                    where l.payment_id is null and x.payment_id is null and x.provider_id = l.provider_id and x.currency = l.currency
                      and x.amount_minor = l.amount_minor and x.provider_ref = l.provider_ref
                      and x.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')) o on o.file_id = e.file_id
                     and (o.kind, o.amount_minor) = (l.kind, l.amount_minor)
                     and (o.line_id < l.line_id or exists (select from tekil.clearing_line c where c.line_id = o.line_id and c.fee_minor <> 0))
              where coalesce(not p.is_only, l.provider_ref is not null)) t
         where l.is_booked and m.currency is not null
           and case when l.withdrawal_id is not null or l.kind in ('withdrawal', 'withdrawal_return') or l.line_id = any (owners.other_lines) then true
                    when l.payment_id is not null then p.source <> 'account'
                    when file.has_account_payments then (
                        select bool_or((select y.source <> 'account' from tekil.payment y where y.operation_id = n.payment_id))
                          from (select x.payment_id from tekil.settlement_line x where x.file_id = file.file_id and x.payment_id is not null limit 1000) n)
                    else true end),
    noted as (
        insert into tekil.clearing_line (line_id, provider_id, file_id, fee_minor, net_minor, currency, reference, fraction, claimed_minor, adjusted_minor)
        select l.line_id, file.provider_id, file.file_id, l.fee_minor,
               -- The first report counted the gross amount for the payout, unless only this one names the payout.
               case when l.is_repeated and exists (
                             select from tekil.settlement_line o join tekil.clearing_line c on c.line_id = o.line_id
                              where o.payment_id = l.payment_id and o.file_id <> file.file_id and c.reference = l.reference)
                    then -l.fee_minor else l.net_minor end, l.currency, l.reference,
               case when abs(l.excess_minor) <= 2 then nullif(l.excess_minor * 100000000 - l.remainder, 0) end,
               case when l.is_plain then l.amount_minor end, case when l.is_plain then 0 end
          from lines l order by l.line_id
        on conflict do nothing
        returning line_id),
    sales as (
        insert into tekil.provider_share as s (provider_id, currency, merchant_id, paid_currency, sales_minor, paid_minor)
        select file.provider_id, l.currency, l.merchant_id, case when owners.payout_merchant is null then l.paid_currency else l.currency end,
               sum(l.gross_minor), sum(case when owners.payout_merchant is null then l.amount_minor else l.gross_minor end)
          from lines l join noted n using (line_id)
         where l.kind = 'sale' and l.payment_id is not null and l.amount_minor > 0 and not l.is_repeated group by 2, 3, 4 order by 2, 3, 4
        on conflict (provider_id, currency, merchant_id, paid_currency) do update
           set sales_minor = s.sales_minor + excluded.sales_minor, paid_minor = s.paid_minor + excluded.paid_minor)
    select array_agg(tekil.leg(f.part, f.debit, f.credit, f.amount_minor, f.currency, l.day, o.merchant_id, l.payment_id, l.line_id, reference => l.reference,
               foreign_from => case when o.is_other and owners.payout_merchant is not null then coalesce(l.value_date, l.day) end,
               id => tekil.clearing_id(f.part, l.line_id::text))) into fees
      from lines l join noted n using (line_id)
     cross join lateral (
         select l.line_id = any (owners.other_lines) as is_other,
                case when owners.merchant_pays_fees and l.line_id <> all (owners.other_lines) then coalesce(l.merchant_id, owners.fee_merchant) end
                    as merchant_id,
                -- A merchant who keeps the payment's currency pays the fee in it, at the line's rate.
                owners.payout_merchant is null and l.paid_currency <> l.fee_currency is true as is_converted) o
     cross join lateral (values
         ('fee', case when o.is_other then 'other_traffic' when o.merchant_id is null or o.is_converted then 'fees' else 'collection' end, 'clearing',
          l.fee_minor, l.fee_currency),
         ('converted_fee', 'collection', 'fees', case when o.is_converted and o.merchant_id is not null
              then round(l.fee_minor::numeric * l.amount_minor / nullif(l.gross_minor, 0))::bigint end,
          l.paid_currency)) f (part, debit, credit, amount_minor, currency)
     where f.amount_minor <> 0;
    return fees;
end
$$;
revoke all on function tekil.note_lines from public;
