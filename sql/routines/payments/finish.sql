-- needs: payments/lock_endings payments/decide_endings payments/write_endings payments/write_exceptions payments/keep_late_proofs payments/key_response
-- Ends attempts and, where the answer proves it, payments. Proofs: captured | declined | refused (a definite refusal
-- that is no decline: Failed) | unknown | not_sent (no byte left, or it was not executed: the payment stays) | expired (no byte was ever
-- sent and the send deadline has passed: Failed not_sent; otherwise it changes nothing) | not_found (the provider was
-- asked: Failed not_charged where that is final at this provider and late enough to be, else as unknown) | left (an
-- Unknown one for which an engine can do nothing: given back for a day).
-- What comes too late, under a lease that was lost, and proves no end, books nothing here: it is kept as an event, and the
-- payment is due at once, so that who takes it next asks.
-- Locks: records, payments, reservations, accounts, each in key order.
-- Outcomes: done | lost. Whoever ends a payment raises the lease epoch; Unknown gives the lease back.
-- overtaken: it was booked although somebody else had taken its lease.
create or replace function tekil.finish_payments(operation_ids uuid[], lease_epochs bigint[], attempts int[],
    proofs text[], references_ text[], codes text[], http_statuses int[], answers text[], instance uuid, asked boolean[])
    returns table (operation_id uuid, outcome text, status text, response_status smallint, response_body text, overtaken boolean)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.finish_row[] := tekil.lock_endings(operation_ids, lease_epochs, attempts, proofs, references_, codes,
                                                  http_statuses, asked);
    moment timestamptz := clock_timestamp();
    ordinary uuid[];
    endings record;
    decided tekil.finish_row[];
    lost uuid[];
begin
    -- The ordinary end: the sender reports the response that captures or declines. Its event is derived from the attempt.
    with ended as (
        update tekil.provider_attempt a
           set state = case when h.proof in ('not_sent', 'expired') then 'not_sent'
                            when h.http_status is null then 'no_answer' else 'answered' end,
               http_status = h.http_status, answer_body = left(answers[h.arrival], 65536), why = h.code, ended_at = moment,
               end_event = case when h.proof in ('captured', 'declined') and not h.asked and h.http_status is not null
                                     and h.reference is not null and a.instance_id = instance
                                then nextval('tekil.key_event_event_id_seq') end
          from unnest(held) h
         where a.operation_id = h.operation_id and a.attempt = h.attempt
           and (a.state = 'open' or a.state = 'no_answer' and h.http_status is not null and (h.proof <> 'not_sent' or a.why = 'sender_lost'))
        returning a.operation_id, a.end_event)
    select coalesce(array_agg(e.operation_id), '{}') into ordinary from ended e where e.end_event is not null;

    endings := tekil.decide_endings(held, moment);
    decided := endings.decided;
    if cardinality(ordinary) < cardinality(decided) then
        perform tekil.write_exceptions(array(select d from unnest(decided) d where d.operation_id not in (select unnest(ordinary))),
            instance, moment);
    end if;
    if endings.changed > 0 then
        perform tekil.write_endings(decided, endings.captured, endings.failed, instance, moment);
    end if;
    return query
    select d.operation_id, 'done', coalesce(d.becomes, d.was),
           case d.becomes when 'Completed' then 201::smallint when 'Failed' then 402::smallint end,
           case when d.completed_at is not null then d.body end, d.overtaken
      from unnest(decided) d;

    if cardinality(decided) < cardinality(operation_ids) then
        lost := array(select i from unnest(operation_ids) i
                       where i <> all (array(select d.operation_id from unnest(decided) d)));
        perform tekil.keep_late_proofs(lost, operation_ids, attempts, proofs, references_, codes, http_statuses,
            answers, instance, moment);
        return query
        select i, 'lost', r.status, r.response_status, r.response_body, false
          from unnest(lost) i left join tekil.key_response r on r.operation_id = i;
    end if;
end
$$;
revoke all on function tekil.finish_payments(uuid[], bigint[], int[], text[], text[], text[], int[], text[], uuid, boolean[]) from public;
grant execute on function tekil.finish_payments(uuid[], bigint[], int[], text[], text[], text[], int[], text[], uuid, boolean[]) to tekil_engine;
