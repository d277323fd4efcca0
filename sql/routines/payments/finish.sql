-- Step 4 of every operation: its state, its posting and its response.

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
grant execute on function tekil.finish_operations to tekil_engine;

-- Locks the records in key order, and returns the outcomes that count: those of the lease holder, and a provider's capture or
-- decline from anyone, because no other engine can learn better. States that need the attempts are left to tekil.decide_states.
-- Anyone may also say that a checkout's page is overdue.
create or replace function tekil.lock_outcomes(operation_ids uuid[], lease_epochs bigint[], attempts int[], outcomes text[],
    references_ text[], codes text[], http_statuses int[], asked boolean[]) returns tekil.finish_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    held tekil.finish_row[];
begin
    select array_agg(row (l.arrival, l.operation_id, l.kind, l.merchant_id, l.idempotency_key, l.amount_minor, l.currency, l.attempt,
               l.outcome, l.reference, l.code, l.http_status, l.asked, l.current_epoch <> l.lease_epoch, l.status,
               case when l.outcome in ('captured', 'authorized', 'awaiting') then 'Completed'
                    when l.outcome in ('declined', 'refused', 'lapsed', 'returned') then 'Failed' end,
               null)::tekil.finish_row)
      into held
      from (select i.*, r.kind, r.merchant_id, r.idempotency_key, r.amount_minor, r.currency, r.status, r.lease_epoch as current_epoch
              from unnest(operation_ids, lease_epochs, attempts, outcomes, references_, codes, http_statuses, asked)
                   with ordinality as i (operation_id, lease_epoch, attempt, outcome, reference, code, http_status, asked, arrival)
              join tekil.idempotency_record r on r.operation_id = i.operation_id
             order by r.merchant_id, r.idempotency_key for no key update of r) l
     where l.status in ('Processing', 'Unknown')
       and case when l.outcome in ('authorized', 'awaiting', 'lapsed') then l.kind in ('authorization', 'checkout')
                when (l.outcome, l.code) = ('left', 'no_page') then tekil.lacks_page(l.operation_id)
                else l.current_epoch = l.lease_epoch or l.outcome in ('captured', 'declined', 'returned') end;
    return coalesce(held, '{}');
end
$$;
grant execute on function tekil.lock_outcomes to tekil_engine;

-- Decides the states that a capture or a decline has not decided, from the attempts, which are closed by now.
-- An operation whose accept was lost in a failover is left out.
create or replace function tekil.decide_states(held tekil.finish_row[], moment timestamptz) returns tekil.finish_row[]
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    -- Refunds and withdrawals that the engine has given up, and of which nothing was ever sent.
    unsent constant uuid[] := (
        select array_agg(h.operation_id) from unnest(held) h
         where h.outcome = 'expired' and h.kind in ('refund', 'withdrawal') and h.was = 'Processing'
           and h.code is distinct from 'inquiry_failed'
           and not exists (select from tekil.provider_attempt a where a.operation_id = h.operation_id and a.state <> 'not_sent'));
    obstacles constant jsonb := (select jsonb_object_agg(o.operation_id, o.obstacle) from tekil.send_obstacles(unsent) o);
begin
    return array(
        select row (h.arrival, h.operation_id, h.kind, h.merchant_id, h.idempotency_key, h.amount_minor, h.currency, h.attempt,
                    h.outcome, h.reference, coalesce(s.obstacle, h.code), h.http_status, h.asked, h.is_overtaken, h.was, coalesce(h.becomes, (select case
            -- The server has restarted since, perhaps from a snapshot, and the provider could not be asked.
            when h.outcome = 'expired' and h.code = 'inquiry_failed' and o.created_at + v.send_deadline <= moment
                 and (select x.id_made_at from tekil.operation x where x.operation_id = h.operation_id limit 1)
                     < pg_postmaster_start_time() then 'Unknown'
            -- No byte was ever sent, and none will be.
            when s.obstacle is not null then 'Failed'
            when h.outcome = 'expired' and o.created_at + v.send_deadline <= moment
                 and not exists (select from tekil.provider_attempt a where a.operation_id = h.operation_id and a.state <> 'not_sent')
                then 'Failed'
            -- A page whose address nobody has received cannot be paid, so it fails once Tekil has no way or no time left to get it.
            when h.kind = 'checkout' and (h.outcome in ('not_found', 'left') or h.outcome = 'unknown' and h.reference is null
                     and not (v.can_idempotent or (select k.repeats_pages from tekil.provider_kind k where k.kind = v.kind))
                     and (h.code = 'not_found' or not v.can_inquiry))
                 and (h.code in ('pending', 'amount_mismatch', 'posting_failed')) is not true
                 and tekil.lacks_page(h.operation_id) then 'Failed'
            when h.outcome = 'not_found' and tekil.provider_evidence(h.operation_id) is null
                 and (v.not_found_final
                      -- A withdrawal without approval, which no known restore can have sent.
                      or h.kind = 'withdrawal' and not isfinite(o.created_at)
                         and not exists (select from tekil.provider_attempt a where a.operation_id = h.operation_id))
                 and not exists (select from tekil.provider_attempt a where a.operation_id = h.operation_id and a.state <> 'not_sent'
                                    and tekil.of_earlier_account(a.provider_version, a.started_at, v.account_version, v.switched_until))
                 and (select coalesce(max(a.send_before), o.created_at + v.send_deadline)
                        from tekil.provider_attempt a where a.operation_id = h.operation_id)
                     + make_interval(secs => v.timeout_ms / 1000.0) + v.inquiry_grace < moment then 'Failed'
            -- Its payment has ended otherwise, so there is nothing left to cancel, and no operator could resolve it.
            when h.kind = 'cancellation' and h.outcome in ('not_found', 'left')
                 and (select p.completed_at from tekil.payment p where p.operation_id = o.payment_id) is not null then 'Failed'
            when h.outcome in ('unknown', 'not_found') then 'Unknown' else h.was end
              from tekil.provider v where v.provider_id = o.provider_id)), null)::tekil.finish_row
          from unnest(held) h
         cross join lateral (select x.provider_id, x.payment_id, x.created_at from tekil.operation x where x.operation_id = h.operation_id limit 1) o
         cross join lateral (select obstacles ->> h.operation_id::text as obstacle) s);
end
$$;
grant execute on function tekil.decide_states to tekil_engine;

-- Stores an event for each outcome that is not derived from its attempt; settlement records its own.
-- An Unknown operation's lease is released, and it is due again after a pause that grows with each try.
create or replace function tekil.record_unusual_outcomes(unusual tekil.finish_row[], instance uuid, moment timestamptz)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with events as (
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
        select d.merchant_id, d.idempotency_key, d.operation_id,
               case when d.asked then 'inquiry' when d.outcome in ('not_sent', 'expired') then 'not_sent'
                    when d.http_status is null then 'no_answer' else 'answer' end, instance,
               jsonb_strip_nulls(jsonb_build_object('attempt', d.attempt, 'proof', d.outcome, 'httpStatus', d.http_status,
                   'code', d.code, 'providerReference', d.reference)), moment
          from unnest(unusual) d where d.outcome <> 'left' and (d.outcome, d.code) is distinct from ('captured', 'settlement'))
    update tekil.idempotency_record r
       set status = 'Unknown', lease_holder = null, lease_epoch = r.lease_epoch + 1,
           (buyer, locked_until) = (
               select case when v.can_idempotent or r.kind = 'checkout' then r.buyer end, moment + case
                          when d.outcome = 'left' or not (v.can_inquiry or v.can_idempotent) then interval '1 day'
                          when r.status = 'Processing' then interval '1 second'
                          else least(interval '1 second' * 2 ^ least(r.recovery_tries, 10), interval '10 minutes') end
                 from tekil.provider v where v.provider_id = r.provider_id),
           recovery_tries = case when r.status = 'Unknown' then r.recovery_tries + 1 else 0 end
      from unnest(unusual) d
     where (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
       and d.becomes = 'Unknown';
end
$$;
grant execute on function tekil.record_unusual_outcomes to tekil_engine;

-- An outcome that arrives after its lease was lost posts nothing: it closes its attempt and becomes an event. An Unknown
-- operation that nobody holds is then due for an inquiry. The records are locked.
create or replace function tekil.keep_late_outcomes(lost tekil.finish_row[], answers text[], instance uuid, moment timestamptz)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select o.merchant_id, o.idempotency_key, l.operation_id, 'lease_lost', instance,
           jsonb_strip_nulls(jsonb_build_object('attempt', l.attempt, 'proof', l.outcome, 'httpStatus', l.http_status,
               'code', l.code, 'providerReference', l.reference)), moment
      from unnest(lost) l cross join lateral (select * from tekil.operation x where x.operation_id = l.operation_id limit 1) o
     -- After the final state, only a contradiction is news. A page that was created may well be declined later.
     where case o.status when 'Completed' then l.outcome in ('declined', 'refused') and o.kind <> 'checkout'
                         when 'Failed' then l.outcome = 'captured'
                         else l.outcome <> 'left' end;
    insert into tekil.reevaluation (operation_id)
    select a.operation_id from unnest(lost) l join tekil.provider_attempt a on a.operation_id = l.operation_id and a.attempt = l.attempt
     where l.outcome in ('not_sent', 'refused') and l.http_status is not null and (a.state = 'open' or a.why = 'sender_lost')
    on conflict do nothing;
    perform tekil.close_attempts(lost, answers, instance, moment);
    update tekil.idempotency_record r set locked_until = moment
     where r.operation_id = any (array(select l.operation_id from unnest(lost) l))
       and r.status = 'Unknown' and r.lease_holder is null and r.locked_until > moment;
end
$$;
grant execute on function tekil.keep_late_outcomes to tekil_engine;

-- An operation's outcome on its way through tekil.finish_operations. `was` and `becomes` are null if its lease is lost.
-- It is carried from statement to statement, because looking rows up in an array again is quadratic.
create type tekil.finish_row as (
    arrival bigint, operation_id uuid, kind text, merchant_id bigint, idempotency_key text, amount_minor bigint,
    currency text, attempt int, outcome text, reference text, code text, http_status int, asked boolean,
    is_overtaken boolean, was text, becomes text, response_body text);
