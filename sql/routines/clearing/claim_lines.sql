-- needs: clearing/clearing_id clearing/post_clearing settlement/files/told_elsewhere settlement/matching/is_told_in_parts settlement/withdrawals/withdrawal_line
-- Completes rows of tekil.clearing_line, once each. A line of a payment or a withdrawal claims its amount, unless another report has. A provider's
-- adjustment, conversion or reserve is posted, because it changes the payout without any payment.
create or replace function tekil.claim_lines(provider_id bigint, line_ids bigint[], posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    posting record;
begin
    for posting in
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
                        end as claimed_minor,
                   case when l.kind in ('adjustment', 'reserve', 'conversion') and l.provider_type is distinct from 'payout_reversal'
                        then -g.gross_minor else 0 end as adjusted_minor,
                   case l.kind when 'reserve' then 'reserve' else 'adjustments' end as purpose
              from unnest(line_ids) i (line_id)
             cross join lateral (select * from tekil.clearing_line x where x.line_id = i.line_id and x.claimed_minor is null offset 0) c
              join tekil.settlement_line l on l.line_id = c.line_id
             cross join lateral (select case when coalesce(l.settled_currency, l.currency) = c.currency then coalesce(l.settled_minor, l.amount_minor)
                                             else coalesce(l.net_minor, 0) + coalesce(l.fee_minor, 0) end as gross_minor) g),
        noted as (
            update tekil.clearing_line c set claimed_minor = a.claimed_minor, adjusted_minor = a.adjusted_minor
              from amounts a where c.line_id = a.line_id
            returning c.line_id, c.adjusted_minor, c.currency, a.purpose)
        select n.purpose, array_agg(tekil.clearing_id('adjustment', n.line_id::text)) as ids, array_agg(null::uuid) as payments,
               array_agg(n.adjusted_minor) as amounts, array_agg(n.currency) as currencies
          from noted n where n.adjusted_minor <> 0 group by n.purpose order by n.purpose
    loop
        perform tekil.post_clearing('adjustment', posting.purpose, claim_lines.provider_id, posting.ids, posting.payments, posting.amounts,
            posting.currencies, posted_by);
    end loop;
end
$$;
revoke all on function tekil.claim_lines(bigint, bigint[], text) from public;
