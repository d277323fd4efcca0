-- Step 4 of every operation: decide its state from the provider's outcome.
--
-- Money moves only on positive evidence. A capture makes the operation Completed, and a decline makes it Failed.
-- A timeout, a broken connection or an unreadable response proves neither, so the operation becomes Unknown: it keeps
-- its reservation, its invoice and its key, and its client gets 202. Its lease is released, and any engine takes it up
-- later (sql/queries/payments/leases.sql). That engine asks the provider, or repeats the request under the same key if
-- the provider is idempotent, and the outcome comes here again. With a provider that offers neither, only its event,
-- its settlement file or two operators end the operation.
--
-- An engine's own conclusion, such as "not sent", counts only under the current lease epoch, so an engine that was
-- overtaken cannot apply it. A provider's definite result, such as a capture or a decline, counts from any engine,
-- because no other could learn anything better. A final state is never decided again, so this step is safe to repeat.
-- A later report that contradicts it opens a case for operators, and a returned withdrawal gets a new posting.
--
-- Locks: records, payments, the kind's rows, reservations, accounts, each in key order.
-- end.sql writes what is decided here, in the same transaction.

-- Finishes a batch of attempts and inquiries (`asked`). Outcomes, and the states that they give:
--   captured                       Completed: the provider executed it
--   authorized, awaiting           Completed: an authorization has its hold, or a checkout its page
--   declined, refused, lapsed      Failed
--   returned                       Failed, or reversed if the withdrawal was Completed
--   unknown                        Unknown
--   not_sent                       unchanged: no byte left, or the provider did not execute the request
--   expired, not_found, left       see tekil.state_from_attempts; `left` means that no engine can advance it
-- `details` has JSON for tekil.follow_provider. sent_after_us counts from the attempt's start to its first byte.
-- Results, in the order given: done | lost (the lease).
create or replace function tekil.finish_operations(operation_ids uuid[], lease_epochs bigint[], attempts int[],
    outcomes text[], references_ text[], codes text[], http_statuses int[], answers text[], instance uuid,
    asked boolean[], sent_after_us bigint[] default null, sent_late boolean[] default null, details text[] default null)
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
    -- 1. Lock the operations, and keep the outcomes that count.
    held := tekil.lock_outcomes(operation_ids, lease_epochs, attempts, outcomes, references_, codes, http_statuses,
                                asked);
    moment := clock_timestamp();
    perform tekil.lock_payments(operation_ids);
    perform tekil.expand_payments(operation_ids);

    -- 2. Close the attempts. A capture or a decline has decided its state; decide the others.
    ordinary := tekil.close_attempts(held, answers, instance, moment);
    if cardinality(ordinary) < cardinality(held) then
        held := tekil.decide_states(held, moment);
        perform tekil.record_unusual_outcomes(
            array(select h from unnest(held) h where h.operation_id not in (select unnest(ordinary))),
            instance, moment);
    end if;

    -- 3. Keep the outcomes that came too late. These, and inquiries, are reports that tekil.report_rule judges: one
    -- may end a further step, move a two-step payment, or contradict a final state.
    if cardinality(held) < cardinality(operation_ids) or true = any (asked)
       or codes && '{amount_mismatch,settlement}' then
        reported := tekil.as_reported(operation_ids, attempts, outcomes, references_, codes, http_statuses, asked);
        lost := array(select r from unnest(reported) r
                       where r.operation_id not in (select h.operation_id from unnest(held) h));
        if cardinality(lost) > 0 then
            perform tekil.keep_late_outcomes(lost, answers, instance, moment);
        end if;
        select * into steps, moves, contradictions
          from tekil.route_reports(array(select r from unnest(reported) r
                                          where r.asked or r.code in ('amount_mismatch', 'settlement')
                                             or r.operation_id in (select l.operation_id from unnest(lost) l)),
                                   answers, details, instance, moment);
    end if;

    -- 4. Write the states, the postings and the responses.
    perform tekil.end_operations(held || steps, 'engine ' || instance, instance, moment, details, moves);

    -- 5. Keep evidence, and open a case for whatever an operator must see.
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
    select i.id, case when i.id in (select l.operation_id from unnest(lost) l) then 'lost' else 'done' end,
           r.status, r.response_status, r.response_body
      from unnest(operation_ids) with ordinality i (id, arrival)
      left join tekil.key_response r on r.operation_id = i.id
     order by i.arrival;
end
$$;
grant execute on function tekil.finish_operations to tekil_engine;

-- Locks the records in key order, and returns the outcomes that count. `becomes` is set where the outcome decides it.
create or replace function tekil.lock_outcomes(operation_ids uuid[], lease_epochs bigint[], attempts int[],
    outcomes text[], references_ text[], codes text[], http_statuses int[], asked boolean[]) returns tekil.finish_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    held tekil.finish_row[];
begin
    if true = any (asked) then -- a report about a two-step payment may end its open step too
        perform from tekil.idempotency_record r
          where r.operation_id = any (operation_ids || array(select tekil.open_step(s.payment_id)
                                                               from tekil.payment_step s
                                                              where s.operation_id = any (operation_ids)))
          order by r.merchant_id, r.idempotency_key for no key update;
    end if;
    select array_agg(tekil.finish_row(
               arrival => l.arrival, operation_id => l.operation_id, kind => l.kind, merchant_id => l.merchant_id,
               idempotency_key => l.idempotency_key, amount_minor => l.amount_minor, currency => l.currency,
               attempt => l.attempt, outcome => l.outcome, reference => l.reference, code => l.code,
               http_status => l.http_status, asked => l.asked, is_overtaken => l.current_epoch <> l.lease_epoch,
               was => l.status,
               becomes => case when l.outcome in ('captured', 'authorized', 'awaiting') then 'Completed'
                               when l.outcome in ('declined', 'refused', 'lapsed', 'returned') then 'Failed' end))
      into held
      from (select i.*, r.kind, r.merchant_id, r.idempotency_key, r.amount_minor, r.currency, r.status,
                   r.lease_epoch as current_epoch
              from unnest(operation_ids, lease_epochs, attempts, outcomes, references_, codes, http_statuses, asked)
                   with ordinality
                   as i (operation_id, lease_epoch, attempt, outcome, reference, code, http_status, asked, arrival)
              join tekil.idempotency_record r on r.operation_id = i.operation_id
             order by r.merchant_id, r.idempotency_key for no key update of r) l
     where l.status in ('Processing', 'Unknown')
       and case when l.outcome in ('authorized', 'awaiting', 'lapsed') then l.kind in ('authorization', 'checkout')
                -- Any engine may find that a checkout's page is overdue.
                when (l.outcome, l.code) = ('left', 'no_page') then tekil.lacks_page(l.operation_id)
                else l.current_epoch = l.lease_epoch or l.outcome in ('captured', 'declined', 'returned') end;
    return coalesce(held, '{}');
end
$$;
grant execute on function tekil.lock_outcomes to tekil_engine;

-- Gives a state to each outcome that has none yet. The attempts are closed by now.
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
           and not exists (select from tekil.provider_attempt a
                            where a.operation_id = h.operation_id and a.state <> 'not_sent'));
    obstacles constant jsonb := (
        select jsonb_object_agg(o.operation_id, o.obstacle) from tekil.send_obstacles(unsent) o);
    reported tekil.finish_row;
    decided tekil.finish_row[] := '{}';
begin
    for reported in
        select h.* from unnest(held) h
         where (select true from tekil.operation o where o.operation_id = h.operation_id limit 1)
    loop
        if obstacles ? reported.operation_id::text then -- it was never sent, and now it must not be
            reported.becomes := 'Failed';
            reported.code := obstacles ->> reported.operation_id::text;
        elsif reported.becomes is null then
            reported.becomes := tekil.state_from_attempts(reported, moment);
        end if;
        decided := decided || reported;
    end loop;
    return decided;
end
$$;
grant execute on function tekil.decide_states to tekil_engine;

-- The state of an operation whose outcome is neither a capture nor a decline. It fails only if it cannot have moved
-- money, and cannot move any later.
create or replace function tekil.state_from_attempts(reported tekil.finish_row, moment timestamptz) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    id constant uuid := reported.operation_id;
    operation record;
begin
    select o.payment_id, o.created_at + v.send_deadline <= moment as is_past_deadline,
           o.id_made_at < pg_postmaster_start_time() as predates_server
      into operation
      from tekil.operation o join tekil.provider v on v.provider_id = o.provider_id
     where o.operation_id = id limit 1;

    if reported.outcome = 'expired' and operation.is_past_deadline then
        if reported.code = 'inquiry_failed' and operation.predates_server then
            -- The server may have restarted from a snapshot that lacks an attempt, and the provider could not be asked.
            return 'Unknown';
        elsif not exists (select from tekil.provider_attempt a where a.operation_id = id and a.state <> 'not_sent') then
            return 'Failed';
        end if;
    end if;

    return case
        when reported.kind = 'checkout' and tekil.cannot_get_page(reported) then 'Failed'
        when reported.outcome = 'not_found' and tekil.is_proven_absent(reported, moment) then 'Failed'
        -- Its payment has ended otherwise, so there is nothing left to cancel, and no operator could resolve it.
        when reported.kind = 'cancellation' and reported.outcome in ('not_found', 'left')
         and (select p.completed_at from tekil.payment p where p.operation_id = operation.payment_id) is not null
        then 'Failed'
        when reported.outcome in ('unknown', 'not_found') then 'Unknown'
        else reported.was end;
end
$$;
grant execute on function tekil.state_from_attempts to tekil_engine;

-- Whether a provider's "not found" proves that the operation was not executed, and never will be.
create or replace function tekil.is_proven_absent(reported tekil.finish_row, moment timestamptz) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    id constant uuid := reported.operation_id;
begin
    return tekil.provider_evidence(id) is null and (
        select -- The provider's word is final, or no known restore can have sent this unapproved withdrawal.
               (v.not_found_final or reported.kind = 'withdrawal' and not isfinite(o.created_at) and a.attempts = 0)
               -- The account that was asked is the one that got the requests.
               and a.went_to_earlier_account is not true
               -- No request can still be on its way.
               and coalesce(a.last_deadline, o.created_at + v.send_deadline)
                   + make_interval(secs => v.timeout_ms / 1000.0) + v.inquiry_grace < moment
          from (select x.provider_id, x.created_at from tekil.operation x where x.operation_id = id limit 1) o
          join tekil.provider v on v.provider_id = o.provider_id
         cross join lateral (
               select count(*) as attempts, max(x.send_before) as last_deadline,
                      bool_or(x.state <> 'not_sent' and tekil.of_earlier_account(
                          x.provider_version, x.started_at, v.account_version, v.switched_until))
                          as went_to_earlier_account
                 from tekil.provider_attempt x where x.operation_id = id) a);
end
$$;
grant execute on function tekil.is_proven_absent to tekil_engine;

-- Whether a checkout lacks its page, and Tekil has no way or no time left to get it. Nobody has received that page's
-- address, so nobody can pay it.
create or replace function tekil.cannot_get_page(reported tekil.finish_row) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    if reported.code in ('pending', 'amount_mismatch', 'posting_failed') then -- the provider has something
        return false;
    end if;
    return (reported.outcome in ('not_found', 'left')
            or reported.outcome = 'unknown' and reported.reference is null and (
               select not (v.can_idempotent or k.repeats_pages) and (reported.code = 'not_found' or not v.can_inquiry)
                 from tekil.payment_step s
                 join tekil.provider v on v.provider_id = s.provider_id
                 join tekil.provider_kind k on k.kind = v.kind
                where s.operation_id = reported.operation_id))
       and tekil.lacks_page(reported.operation_id);
end
$$;
grant execute on function tekil.cannot_get_page to tekil_engine;

-- Stores an event for each outcome that is not derived from its attempt; settlement records its own.
-- An Unknown operation's lease is released. It is due again after a second, and then after a pause that doubles up to
-- ten minutes. One that no engine can advance is due in a day.
create or replace function tekil.record_unusual_outcomes(unusual tekil.finish_row[], instance uuid, moment timestamptz)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with events as (
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
        select d.merchant_id, d.idempotency_key, d.operation_id,
               case when d.asked then 'inquiry'
                    when d.outcome in ('not_sent', 'expired') then 'not_sent'
                    when d.http_status is null then 'no_answer'
                    else 'answer' end,
               instance, tekil.reported_facts(d), moment
          from unnest(unusual) d
         where d.outcome <> 'left' and (d.outcome, d.code) is distinct from ('captured', 'settlement'))
    update tekil.idempotency_record r
       set status = 'Unknown', lease_holder = null, lease_epoch = r.lease_epoch + 1,
           recovery_tries = case when r.status = 'Unknown' then r.recovery_tries + 1 else 0 end,
           (buyer, locked_until) = (
               select -- The buyer's details are kept only while the request may be sent again.
                      case when v.can_idempotent or r.kind = 'checkout' then r.buyer end,
                      moment + case
                          when d.outcome = 'left' or not (v.can_inquiry or v.can_idempotent) then interval '1 day'
                          when r.status = 'Processing' then interval '1 second'
                          else least(interval '1 second' * 2 ^ least(r.recovery_tries, 10), interval '10 minutes') end
                 from tekil.provider v where v.provider_id = r.provider_id)
      from unnest(unusual) d
     where (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
       and d.becomes = 'Unknown';
end
$$;
grant execute on function tekil.record_unusual_outcomes to tekil_engine;

-- An outcome that arrives after its lease was lost posts nothing: it becomes an event, and closes its attempt.
-- The caller holds the records.
create or replace function tekil.keep_late_outcomes(lost tekil.finish_row[], answers text[], instance uuid,
    moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select o.merchant_id, o.idempotency_key, l.operation_id, 'lease_lost', instance, tekil.reported_facts(l), moment
      from unnest(lost) l
     cross join lateral (select * from tekil.operation x where x.operation_id = l.operation_id limit 1) o
     -- After the final state, only a contradiction is news. A page that was created may well be declined later.
     where case o.status when 'Completed' then l.outcome in ('declined', 'refused') and o.kind <> 'checkout'
                         when 'Failed' then l.outcome = 'captured'
                         else l.outcome <> 'left' end;

    -- A late rejection may be the last proof that nothing was executed; see tekil.end_reevaluation.
    insert into tekil.reevaluation (operation_id)
    select a.operation_id
      from unnest(lost) l join tekil.provider_attempt a on a.operation_id = l.operation_id and a.attempt = l.attempt
     where l.outcome in ('not_sent', 'refused') and l.http_status is not null
       and (a.state = 'open' or a.why = 'sender_lost')
        on conflict do nothing;
    perform tekil.close_attempts(lost, answers, instance, moment);

    -- An Unknown operation that nobody holds is due for an inquiry at once.
    update tekil.idempotency_record r set locked_until = moment
     where r.operation_id = any (array(select l.operation_id from unnest(lost) l))
       and r.status = 'Unknown' and r.lease_holder is null and r.locked_until > moment;
end
$$;
grant execute on function tekil.keep_late_outcomes to tekil_engine;

-- The outcomes as the engine reported them, whether they count or not.
create or replace function tekil.as_reported(operation_ids uuid[], attempts int[], outcomes text[], references_ text[],
    codes text[], http_statuses int[], asked boolean[]) returns tekil.finish_row[]
    language plpgsql immutable
    set search_path = pg_catalog
as $$
begin
    return array(
        select tekil.finish_row(
                   arrival => i.arrival, operation_id => i.id, attempt => i.attempt, outcome => i.outcome,
                   reference => i.reference, code => i.code, http_status => i.http_status, asked => i.asked,
                   is_overtaken => true)
          from unnest(operation_ids, attempts, outcomes, references_, codes, http_statuses, asked)
               with ordinality as i (id, attempt, outcome, reference, code, http_status, asked, arrival));
end
$$;
grant execute on function tekil.as_reported to tekil_engine;

-- An outcome as the facts of an event in its key's history.
create or replace function tekil.reported_facts(reported tekil.finish_row) returns jsonb
    language sql stable
return jsonb_strip_nulls(jsonb_build_object(
    'attempt', (reported).attempt, 'proof', (reported).outcome, 'httpStatus', (reported).http_status,
    'code', (reported).code, 'providerReference', (reported).reference));
grant execute on function tekil.reported_facts to tekil_engine;

-- An outcome on its way through tekil.finish_operations. `was` and `becomes` are null if it does not count.
-- It is carried from statement to statement, because looking rows up in an array again is quadratic.
create type tekil.finish_row as (
    arrival bigint, operation_id uuid, kind text, merchant_id bigint, idempotency_key text, amount_minor bigint,
    currency text, attempt int, outcome text, reference text, code text, http_status int, asked boolean,
    is_overtaken boolean, was text, becomes text, response_body text);
