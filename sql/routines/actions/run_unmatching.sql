-- needs: clearing/lines/clear_again actions/action_run cases/open_subject_cases settlement/matching/charge_lines settlement/matching/reverse_matches settlement/matching/match_lines settlement/matching/match_rest disputes/follow_disputes
-- Takes back a match by hand and keeps it as a reversal. The charge's case is open again, and that payment is never proposed for it again.
-- What else spoke of that charge goes with it. What other lines tell of the payment is looked at anew; where none has its charge, that is a case, unless it was written off.
create or replace function tekil.run_unmatching(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    undone_by constant text := 'request ' || held.request_id;
    wrong tekil.settlement_match;
    others bigint[];
    spoke bigint[]; -- lines of the same charge
begin
    select m.* into wrong from tekil.reconciliation_case c join tekil.settlement_match m on m.line_id = c.line_id
     where c.case_id = held.object_id::bigint;
    spoke := array(select l.line_id from tekil.settlement_line l where l.payment_id = wrong.payment_id and l.named_by = 'hand');
    perform tekil.reverse_matches(spoke, undone_by, held.reason);
    update tekil.settlement_line l set payment_id = null, refund_id = null, named_by = null where l.line_id = any (spoke);
    perform tekil.clear_again(l) from unnest(spoke) l;
    spoke := array_remove(spoke, wrong.line_id);
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
     where c.subject = wrong.payment_id and c.state = 'open' and c.line_id = any (spoke)
       and (select count(*) from tekil.reconciliation_case_fact f where f.case_id = c.case_id) = 1;
    update tekil.settlement_consequence c set state = 'pending', outcome = null, ended_at = null, next_at = moment
      from tekil.settlement_line l
     where l.line_id = any (spoke) and c.file_id = l.file_id and c.line_id = l.line_id and c.state = 'done' and not c.is_corrected;
    insert into tekil.settlement_proposal as p (rule, line_id, case_id, payment_id, at, outcome, ended_by, ended_at, reason)
    values ('by_hand', wrong.line_id, held.object_id::bigint, wrong.payment_id, moment, 'refused', undone_by, moment, held.reason)
    on conflict (line_id, payment_id) where payment_id is not null
    do update set outcome = excluded.outcome, ended_by = excluded.ended_by, ended_at = excluded.ended_at, reason = excluded.reason;
    update tekil.reconciliation_case c set state = 'open', resolved_at = null
     where c.case_id = held.object_id::bigint
       and not exists (select from tekil.reconciliation_case o where o.kind = c.kind and o.subject = c.subject and o.state = 'open');

    others := array(select tekil.charge_lines(wrong.payment_id));
    perform tekil.match_lines(others, true);
    perform tekil.match_rest(others);
    perform tekil.follow_disputes(array[wrong.payment_id], held.lease_holder, undone_by);
    -- What was a second charge beside the wrong one is the payment's own; and a charge that was written off has not come after all.
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment
     where c.subject = wrong.payment_id and c.state = 'open'
       and (c.kind = 'charge_found'
            or c.kind = 'duplicate_charge' and exists (select from tekil.settlement_match m where m.line_id = c.line_id)
               and (select count(*) from tekil.reconciliation_case_fact f where f.case_id = c.case_id) = 1);
    if held.effect #>> '{after,charge}' = 'missing'
       and not exists (select from tekil.reconciliation_case c
                        where c.kind = 'missing_charge' and c.subject = wrong.payment_id and (c.state = 'open' or c.written_off_minor <> 0)) then
        perform tekil.open_subject_cases(array['missing_charge'], array[wrong.payment_id], array[wrong.payment_id], array[null::bigint],
                    array['match taken back by ' || undone_by],
                    array[(select jsonb_build_object('fileId', f.file_id, 'file', f.name, 'physicalLine', l.physical_line, 'takenBack', true)
                             from tekil.settlement_line l join tekil.settlement_file f on f.file_id = l.file_id
                            where l.line_id = wrong.line_id)], held.lease_holder);
    end if;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_unmatching(tekil.action_request) from public;
