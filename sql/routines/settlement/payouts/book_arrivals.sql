-- needs: settlement/payouts/payout_fit settlement/payouts/payout_standing settlement/payouts/follow_payouts settlement/payouts/open_payout_cases
-- Writes that payouts, or the rest of them, have arrived with deposits. The money goes to the payouts in their order, what is left over to
-- the last; where that is not what was paid out, it is a case. What is whole now is explained. The caller has locked the payouts.
-- Returns what each came to: payout_arrived, payout_short or payout_over.
create or replace function tekil.book_arrivals(fits tekil.payout_fit[], made_by text, instance uuid) returns text[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    ids constant uuid[] := array(select p.id from unnest(fits) f cross join lateral unnest(f.payouts) p (id));
begin
    with made as materialized (select f.payouts, f.deposits, f.rule, gen_random_uuid() as arrival_id from unnest(fits) f),
    used as (
        insert into tekil.deposit_arrival (line_id, arrival_id)
        select d.line_id, m.arrival_id from made m cross join lateral unnest(m.deposits) d (line_id)),
    shared as (
        select m.arrival_id, m.rule, p.payout_id, p.awaited_minor as amount_minor,
               (select sum(d.amount_minor) from tekil.deposit d where d.line_id = any (m.deposits))
                   - sum(p.awaited_minor) over in_turn + p.awaited_minor as left_over,
               lead(p.payout_id) over in_turn is null as is_last
          from made m join tekil.payout_standing p on p.payout_id = any (m.payouts)
        window in_turn as (partition by m.arrival_id order by p.awaited_minor > 0, p.payout_id))
    insert into tekil.payout_arrival (payout_id, part, arrival_id, arrived_minor, rule, made_by, at)
    select s.payout_id, (select coalesce(max(a.part), 0) + 1 from tekil.payout_arrival a where a.payout_id = s.payout_id), s.arrival_id,
           case when s.amount_minor < 0 then s.amount_minor -- a debit fits exactly
                else greatest(0, case when s.is_last then s.left_over else least(s.left_over, s.amount_minor) end) end, s.rule,
           book_arrivals.made_by, moment
      from shared s;
    -- A reversal that named no deposit has turned out to be a payout's.
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
     where c.kind = 'unexpected_refund' and c.state = 'open' and c.line_id in (select unnest(f.deposits) from unnest(fits) f);
    perform tekil.follow_payouts(ids);
    return tekil.open_payout_cases(ids, instance);
end
$$;
revoke all on function tekil.book_arrivals(tekil.payout_fit[], text, uuid) from public;
