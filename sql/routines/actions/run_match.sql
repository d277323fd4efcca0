-- needs: clearing/lines/clear_again actions/action_run actions/run_arrival recovery/end_unknown_payment settlement/matching/name_by_match disputes/follow_disputes
-- Matches the case's line to the payment, completes that where it is Unknown, and ends the case, and the one that the payment had
-- for want of a line. Without a payment the request is about payouts.
create or replace function tekil.run_match(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    outcome text := 'done';
begin
    if held.operation_id is null then
        return tekil.run_arrival(held);
    end if;
    if (select coalesce(p.stage, p.status) from tekil.payment p where p.operation_id = held.operation_id) = 'Unknown' then
        outcome := tekil.end_unknown_payment(held.operation_id, 'charged', null, 'request ' || held.request_id, posted_by, moment);
    end if;
    if outcome <> 'done' then
        return row (null, outcome, '{}')::tekil.action_run; -- a send may be under way: later
    end if;
    update tekil.settlement_line l set payment_id = held.operation_id, named_by = 'hand'
      from tekil.reconciliation_case c where c.case_id::text = held.object_id and l.line_id = c.line_id;
    insert into tekil.settlement_match (line_id, payment_id, leg_id, part, rule, amount_minor, at)
    select c.line_id, held.operation_id, held.operation_id, 0, 'by_hand', held.amount_minor, moment
      from tekil.reconciliation_case c where c.case_id::text = held.object_id;
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
     where c.state = 'open' and (c.case_id::text = held.object_id or c.kind = 'missing_charge' and c.subject = held.operation_id);
    update tekil.settlement_proposal p set outcome = 'accepted', ended_by = 'request ' || held.request_id, ended_at = moment
     where p.case_id::text = held.object_id and p.payment_id = held.operation_id and p.outcome is null;
    -- What was charged back of it is the payment's from now on.
    perform tekil.name_by_match(s.provider_id, array(
        select b.line_id from tekil.settlement_line b
         where b.provider_id = s.provider_id and b.kind in ('chargeback', 'chargeback_reversal') and b.payment_id is null))
       from tekil.reconciliation_case c join tekil.settlement_line s on s.line_id = c.line_id where c.case_id::text = held.object_id;
    perform tekil.follow_disputes(array[held.operation_id], held.lease_holder, posted_by);
    perform tekil.clear_again(c.line_id) from tekil.reconciliation_case c where c.case_id = held.object_id::bigint;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_match(tekil.action_request, text) from public;
