-- needs: settlement/items/item_carry clearing/clearing_id clearing/posting/settlement_leg clearing/lines/line_owners clearing/lines/line_day settlement/files/told_elsewhere settlement/matching/is_told_in_parts settlement/withdrawals/withdrawal_line
-- Completes rows of tekil.clearing_line. A line of a payment or a withdrawal claims its amount, unless another report has. Returns, once
-- per line, what changes the payout without any payment: adjustments, reserves, conversions, top-ups and loans.
create or replace function tekil.claim_amounts(line_ids bigint[], owners tekil.line_owners) returns tekil.settlement_leg[]
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    legs tekil.settlement_leg[];
begin
    with amounts as materialized (
        select c.line_id,
               case when l.withdrawal_id is not null then (
                        select case when exists (select from tekil.withdrawal_line o join tekil.clearing_line x using (line_id)
                                                  where o.withdrawal_id = w.withdrawal_id and o.file_id <> w.file_id and x.claimed_minor <> 0
                                                    and (o.is_return, o.amount_minor, o.provider_ref)
                                                        is not distinct from (w.is_return, w.amount_minor, w.provider_ref)) then 0
                                    when w.is_return then abs(g.gross_minor) else -abs(g.gross_minor) end
                          from tekil.withdrawal_line w where w.line_id = l.line_id)
                    when l.kind in ('fee', 'tax', 'payout', 'adjustment', 'reserve', 'conversion', 'entry') then 0
                    when exists (select from tekil.told_elsewhere(l) e (file_id)
                                  where e.file_id < l.file_id or l.payment_id is null
                                     or exists (select from tekil.settlement_line o join tekil.clearing_line x using (line_id)
                                                 where o.payment_id = l.payment_id and o.file_id = e.file_id and o.kind = l.kind
                                                   and x.claimed_minor <> 0))
                         or l.kind = 'sale' and (select m.line_id from tekil.settlement_match m where m.line_id = l.line_id) is null
                            and tekil.is_told_in_parts(l) then 0
                    -- A dispute's fee that was not posted with the line is posted with the dispute.
                    else g.gross_minor - case when l.kind like 'chargeback%' then coalesce(l.fee_minor, 0) - c.fee_minor else 0 end
                         + case when tekil.item_remainder(l.other_refs) <> 0 and l.currency = c.currency then tekil.item_carry(l) else 0 end
                    end as claimed_minor,
               case when c.adjusted_minor <> 0 then 0
                    when l.kind in ('adjustment', 'reserve', 'conversion') and l.provider_type is distinct from 'payout_reversal' then -g.gross_minor
                    when r.reserve_minor = 0 then 0
                    when exists (select from tekil.told_elsewhere(l) e (file_id)
                                  where l.payment_id is null
                                     or exists (select from tekil.settlement_line o join tekil.clearing_line x using (line_id)
                                                 where o.payment_id = l.payment_id and o.file_id = e.file_id and x.adjusted_minor <> 0)) then 0
                    else r.reserve_minor end as new_minor
          from unnest(line_ids) i (line_id)
         cross join lateral (select * from tekil.clearing_line x where x.line_id = i.line_id and x.claimed_minor is null offset 0) c
          join tekil.settlement_line l on l.line_id = c.line_id
         cross join lateral (select coalesce((l.other_refs ->> 'reserveMinor')::bigint, 0) as reserve_minor) r
         cross join lateral (select case when coalesce(l.settled_currency, l.currency) = c.currency then coalesce(l.settled_minor, l.amount_minor)
                                         else coalesce(l.net_minor, 0) + coalesce(l.fee_minor, 0) + r.reserve_minor end as gross_minor) g),
    noted as (
        update tekil.clearing_line c set claimed_minor = a.claimed_minor, adjusted_minor = coalesce(c.adjusted_minor, 0) + a.new_minor
          from amounts a where c.line_id = a.line_id
        returning c.line_id, a.new_minor, c.currency as cleared_currency, c.reference),
    adjusted as (
        select l.*, n.new_minor, n.cleared_currency, n.reference,
               tekil.line_day(l.event_at, coalesce(l.booking_date, l.value_date), owners.file_zone, owners.ledger_zone) as day,
               case when l.kind not in ('adjustment', 'conversion') then 'reserve'
                    when l.provider_type ~* '^(top.?up|inbound_transfer)' then case when owners.payout_merchant is null then 'bank' else 'merchant_bank' end
                    when l.provider_type ~* '^(financing|capital|loan|advance|anticipation)' then 'loans'
                    when owners.is_shared and l.kind = 'adjustment' and l.payment_id is null then 'other_traffic'
                    when owners.payout_merchant is not null then 'collection'
                    when l.kind = 'conversion' then 'exchange' else 'adjustments' end as purpose
          from noted n cross join lateral (select * from tekil.settlement_line x where x.line_id = n.line_id offset 0) l where n.new_minor <> 0),
    withheld as (
        insert into tekil.withheld_line select a.line_id, (a.other_refs ->> 'reserveUntil')::date from adjusted a where a.other_refs ? 'reserveUntil')
    select array_agg(tekil.leg('adjustment', a.purpose, 'clearing', a.new_minor, a.cleared_currency, a.day,
               case a.purpose when 'collection' then owners.payout_merchant
                              when 'reserve' then (select p.merchant_id from tekil.payment p where p.operation_id = a.payment_id) end,
               a.payment_id, a.line_id, reference => a.reference, id => tekil.clearing_id('adjustment', a.line_id::text),
               foreign_from => case when owners.payout_merchant is not null and a.purpose not in ('collection', 'reserve')
                                    then coalesce(a.value_date, a.day) end))
      into legs from adjusted a;
    return legs;
end
$$;
revoke all on function tekil.claim_amounts from public;
