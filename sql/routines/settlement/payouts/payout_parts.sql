-- needs: settlement/files/file_lines settlement/payouts/paid_elsewhere settlement/payouts/card_scheme
-- The exact subtotals of tekil.payout_sums for these lines of a file, or for all if the ids are null.
create or replace function tekil.payout_parts(file_id bigint, line_ids bigint[])
    returns table (provider_id bigint, payout text, merchant_no text, scheme text, currency text, pays_on date, total numeric, is_told boolean)
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
    select l.provider_id, l.other_refs ->> 'payout' as payout, l.other_refs ->> 'acquirerMerchant' as merchant_no,
           tekil.card_scheme(l.other_refs ->> 'cardBin') as scheme,
           n.currency, l.value_date as pays_on,
           sum(n.moved - coalesce(e.paid, 0)) + coalesce(sum(l.net_remainder), 0) * 1e-8 as total,
           bool_and(n.moved is not null) as is_told
      from tekil.file_lines(payout_parts.file_id, line_ids) l
     cross join lateral (
         select coalesce(l.net_currency, l.settled_currency, l.currency) as currency,
                coalesce(l.net_minor, coalesce(l.settled_minor, l.amount_minor) - case
                    when l.fee_currency = coalesce(l.settled_currency, l.currency) then l.fee_minor
                    when coalesce(l.fee_minor, 0) = 0 then 0 end) as moved) n
     cross join lateral (
         select case when (select m.line_id from tekil.settlement_match m where m.line_id = l.line_id) is null
                     then tekil.paid_elsewhere(l, n.moved) end as paid offset 0) e
     where l.is_booked and l.kind <> 'payout'
       and (l.value_date is not null or l.other_refs ? 'payout') and (e.paid = n.moved) is not true
     group by 1, 2, 3, 4, 5, 6
$$;
revoke all on function tekil.payout_parts from public;
grant execute on function tekil.payout_parts to tekil_engine;
