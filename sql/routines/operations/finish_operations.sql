-- needs: operations/lock_payments operations/lock_outcomes operations/decide_states operations/record_unusual_outcomes operations/keep_late_outcomes operations/open_outcome_cases operations/key_response operations/end_operations withdrawals/observe_return evidence/keep_reports evidence/report_contradictions evidence/close_contradictions
-- Closes attempts, decides each operation's state, and passes it to tekil.end_operations, all in one transaction. Outcomes:
--   captured            the provider executed it: Completed
--   authorized, awaiting  an authorization or a checkout has its hold or its page: Completed
--   declined, refused   Failed
--   lapsed              its page or hold has ended unpaid: Failed
--   returned            a withdrawal has come back: Failed, or reversed if it was Completed
--   unknown             Unknown
--   not_sent            no byte left, or the request was not executed: no change
--   expired             Failed if nothing was ever sent and the send deadline has passed; else no change
--   not_found           Failed if that is final at this provider and late enough; else Unknown
--   left                an Unknown one that no engine can advance: it is due again in a day
-- `details` has JSON for tekil.follow_provider.
-- sent_after_us counts from the attempt's start to its first byte. Results, in the order given: done | lost (the lease). Safe to repeat.
-- Locks: records, payments, the kind's rows, reservations, accounts, each in key order.
create or replace function tekil.finish_operations(operation_ids uuid[], lease_epochs bigint[], attempts int[],
    outcomes text[], references_ text[], codes text[], http_statuses int[], answers text[], instance uuid, asked boolean[],
    sent_after_us bigint[] default null, sent_late boolean[] default null, details text[] default null)
    returns table (operation_id uuid, result text, status text, response_status smallint, response_body text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.finish_row[] := tekil.lock_outcomes(operation_ids, lease_epochs, attempts, outcomes, references_, codes, http_statuses, asked);
    moment constant timestamptz := clock_timestamp();
    ordinary uuid[];
    lost tekil.finish_row[];
    unexplained tekil.finish_row[] := '{}';
    moves tekil.stage_move[] := '{}';
begin
    perform tekil.lock_payments(operation_ids);
    perform tekil.expand_payments(operation_ids);
    ordinary := tekil.close_attempts(held, answers, instance, moment);
    if cardinality(ordinary) < cardinality(held) then
        held := tekil.decide_states(held, moment);
        perform tekil.record_unusual_outcomes(array(select h from unnest(held) h where h.operation_id not in (select unnest(ordinary))),
            instance, moment);
    end if;
    if cardinality(held) < cardinality(operation_ids) then
        lost := array(select row (i.arrival, i.id, null, null, null, null, null, i.attempt, i.outcome, i.reference, i.code, i.http_status,
                                  i.asked, true, null, null, null)::tekil.finish_row
                        from unnest(operation_ids, attempts, outcomes, references_, codes, http_statuses, asked)
                             with ordinality as i (id, attempt, outcome, reference, code, http_status, asked, arrival)
                       where i.id not in (select h.operation_id from unnest(held) h));
        perform tekil.keep_late_outcomes(lost, answers, instance, moment);
        -- A report after a staged payment's first step has ended: this is how a page is paid, and how a hold lapses.
        moves := array(select tekil.follow_provider(array(select l from unnest(lost) l join tekil.payment_step s on s.operation_id = l.operation_id
                                                          where s.completed_at is not null), details, instance, moment));
        unexplained := array(select l from unnest(lost) l where l.operation_id not in (select m.payment_id from unnest(moves) m where m.is_explained));
        perform tekil.prompt_inquiry(s.payment_id) from unnest(lost) l join tekil.payment_step s on s.operation_id = l.operation_id
          where s.payment_id <> s.operation_id and s.status = 'Failed' and l.outcome = 'captured';
    end if;
    perform tekil.end_operations(held, 'engine ' || instance, instance, moment, details, moves);
    if 'returned' = any (outcomes) then
        perform tekil.observe_return(l, answers[l.arrival], instance) from unnest(lost) l where l.outcome = 'returned';
    end if;
    if 'unknown' = any (outcomes) then
        perform tekil.keep_reports(operation_ids, codes, references_);
    end if;
    if true = any (asked) or 'settlement' = any (codes) then
        perform tekil.report_contradictions(
            array(select i.id from unnest(operation_ids, outcomes) i (id, outcome) where i.outcome = 'not_found'), instance);
    end if;
    if true = any (sent_late) or codes && '{amount_mismatch,posting_failed}' or cardinality(unexplained) > 0
       or exists (select from unnest(held) h where h.is_overtaken) then
        perform tekil.open_outcome_cases(held || unexplained, answers, sent_after_us, sent_late, instance);
    end if;
    return query
    select i.id, case when i.id in (select l.operation_id from unnest(lost) l) then 'lost' else 'done' end, r.status, r.response_status, r.response_body
      from unnest(operation_ids) with ordinality i (id, arrival) left join tekil.key_response r on r.operation_id = i.id order by i.arrival;
end
$$;
revoke all on function tekil.finish_operations from public;
grant execute on function tekil.finish_operations to tekil_engine;
