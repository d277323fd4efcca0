-- needs: settlement/payouts/follow_payouts
-- Takes an arrival back and keeps it as a reversal, which it returns. Its payouts are looked for at once. The caller has locked them.
create or replace function tekil.reverse_arrival(arrival_id uuid, reversed_by text, reason text) returns tekil.arrival_reversal
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    moment constant timestamptz := clock_timestamp();
    wrong tekil.arrival_reversal;
begin
    insert into tekil.arrival_reversal (arrival_id, payouts, deposits, arrived_minor, rule, made_by, made_at, reversed_at, reversed_by, reason)
    select a.arrival_id, array_agg(a.payout_id order by a.payout_id),
           array(select d.line_id from tekil.deposit_arrival d where d.arrival_id = a.arrival_id order by d.line_id),
           sum(a.arrived_minor), min(a.rule), min(a.made_by), min(a.at), moment, reverse_arrival.reversed_by, reverse_arrival.reason
      from tekil.payout_arrival a where a.arrival_id = reverse_arrival.arrival_id group by a.arrival_id
    returning * into wrong;
    delete from tekil.payout_arrival a where a.arrival_id = wrong.arrival_id;
    delete from tekil.deposit_arrival a where a.arrival_id = wrong.arrival_id;
    perform tekil.follow_payouts(wrong.payouts);
    update tekil.payout p set next_at = moment where p.payout_id = any (wrong.payouts);
    return wrong;
end
$$;
revoke all on function tekil.reverse_arrival(uuid, text, text) from public;
