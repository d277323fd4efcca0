-- needs: reports/route_reports reports/open_report_cases operations/lock_payments operations/lock_outcomes operations/decide_states operations/record_unusual_outcomes operations/keep_late_outcomes operations/open_outcome_cases operations/key_response operations/end_operations withdrawals/observe_return evidence/keep_reports evidence/close_contradictions
-- Closes attempts, decides each operation's state, and passes it to tekil.end_operations, all in one transaction. Outcomes:
--   captured            the provider executed it: Completed
--   authorized, awaiting  an authorization or a checkout has its hold or its page: Completed
--   declined, refused   Failed
--   lapsed              its page or hold has ended unpaid: Failed
--   returned            a withdrawal has come back: Failed, or reversed if it was Completed
--   unknown             Unknown
--   not_sent            no byte left, or the request was not executed: no change
--   expired             Failed if nothing was ever sent and the send deadline has passed, or tekil.send_obstacle stops it; else no change
--   not_found           Failed if that is final at this provider and late enough; else Unknown
--   left                an Unknown one that no engine can advance: it is due again in a day
--                       With the code no_page, a checkout whose page is overdue: Failed if tekil.lacks_page
-- tekil.report_rule decides what a report does to an operation that has ended. `details` has JSON for tekil.follow_provider.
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
    held tekil.finish_row[];
    moment timestamptz;
    ordinary uuid[];
    reported tekil.finish_row[];
    lost tekil.finish_row[];
    steps tekil.finish_row[];
    moves tekil.stage_move[] := '{}';
    contradictions tekil.report_row[];
begin
    if true = any (asked) then -- a report about a staged payment may end its open step
        perform from tekil.idempotency_record r
          where r.operation_id = any (operation_ids || array(select tekil.open_step(s.payment_id) from tekil.payment_step s
                                                              where s.operation_id = any (operation_ids)))
          order by r.merchant_id, r.idempotency_key for no key update;
    end if;
    held := tekil.lock_outcomes(operation_ids, lease_epochs, attempts, outcomes, references_, codes, http_statuses, asked);
    moment := clock_timestamp();
    perform tekil.lock_payments(operation_ids);
    perform tekil.expand_payments(operation_ids);
    ordinary := tekil.close_attempts(held, answers, instance, moment);
    if cardinality(ordinary) < cardinality(held) then
        held := tekil.decide_states(held, moment);
        perform tekil.record_unusual_outcomes(array(select h from unnest(held) h where h.operation_id not in (select unnest(ordinary))),
            instance, moment);
    end if;
    -- The rule of any other response to an open operation is `apply`, and its attempt keeps it.
    if cardinality(held) < cardinality(operation_ids) or true = any (asked) or codes && '{amount_mismatch,settlement}' then
        reported := array(select row (i.arrival, i.id, null, null, null, null, null, i.attempt, i.outcome, i.reference, i.code, i.http_status,
                                      i.asked, true, null, null, null)::tekil.finish_row
                            from unnest(operation_ids, attempts, outcomes, references_, codes, http_statuses, asked)
                                 with ordinality as i (id, attempt, outcome, reference, code, http_status, asked, arrival));
        lost := array(select r from unnest(reported) r where r.operation_id not in (select h.operation_id from unnest(held) h));
        perform tekil.keep_late_outcomes(lost, answers, instance, moment) where cardinality(lost) > 0;
        select * into steps, moves, contradictions from tekil.route_reports(array(
            select r from unnest(reported) r where r.asked or r.code in ('amount_mismatch', 'settlement')
                or r.operation_id in (select l.operation_id from unnest(lost) l)), answers, details, instance, moment);
    end if;
    perform tekil.end_operations(held || steps, 'engine ' || instance, instance, moment, details, moves);
    if 'returned' = any (outcomes) then
        perform tekil.observe_return(l, answers[l.arrival], instance) from unnest(lost) l where l.outcome = 'returned';
    end if;
    if 'unknown' = any (outcomes) then
        perform tekil.keep_reports(operation_ids, codes, references_, answers);
    end if;
    if contradictions is not null then
        perform tekil.open_report_cases(contradictions, reported, answers, instance);
    end if;
    if true = any (sent_late) or 'posting_failed' = any (codes)
       or exists (select from unnest(held || lost) h where h.is_overtaken and h.attempt is not null) then
        perform tekil.open_outcome_cases(held || lost, answers, sent_after_us, sent_late, instance);
    end if;
    return query
    select i.id, case when i.id in (select l.operation_id from unnest(lost) l) then 'lost' else 'done' end, r.status, r.response_status, r.response_body
      from unnest(operation_ids) with ordinality i (id, arrival) left join tekil.key_response r on r.operation_id = i.id order by i.arrival;
end
$$;
revoke all on function tekil.finish_operations from public;
grant execute on function tekil.finish_operations to tekil_engine;
