-- An import only notes what may follow from its lines. Engines then judge and apply that in batches.

-- Applies what follows from settlement files: one batch of what is due, of one file or of all, in one transaction. Each is
-- judged from its payment as it now is, and its own row says that it is done, so it happens once, whoever does it and
-- however often it is begun. Returns what it came to, in numbers.
-- Locks: consequences (nobody waits for another's), payouts, records, payments, reservations, accounts.
create or replace function tekil.apply_consequences(instance uuid, file_id bigint, most int) returns setof tekil.settlement_count
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
declare
    taken bigint[];
    of_lines bigint[];
    of_absences bigint[];
    loose bigint[];
    told tekil.settlement_verdict[];
    ending tekil.settlement_verdict[];
    completed uuid[];
    charged_back uuid[];
    withdrawals uuid[];
begin
    select coalesce(array_agg(t.consequence_id), '{}'), array_agg(t.consequence_id) filter (where t.line_id is not null),
           array_agg(t.consequence_id) filter (where t.line_id is null or t.refund_id is not null)
      into taken, of_lines, of_absences
      from (select c.consequence_id, c.line_id, c.refund_id from tekil.settlement_consequence c
             where c.state = 'pending' and c.next_at <= clock_timestamp()
               and (apply_consequences.file_id is null or c.file_id = apply_consequences.file_id)
             order by c.next_at, c.consequence_id limit most for update skip locked) t;
    if cardinality(taken) = 0 then
        return;
    end if;
    perform tekil.reverse_outdated_matches(of_lines);
    -- Payments go on while a file waits: what did not fit when it came may fit now.
    loose := array(select c.line_id from tekil.settlement_consequence c
                    where c.consequence_id = any (taken) and c.tries > 0 and c.line_id is not null and not c.is_corrected
                      and (select m.line_id from tekil.settlement_match m where m.line_id = c.line_id) is null);
    if cardinality(loose) > 0 then
        -- The line of one refund may have waited for that of another, from another file.
        perform tekil.pair_refunds(array(
            select distinct l.line_id from tekil.settlement_line x join tekil.settlement_line l on l.payment_id = x.payment_id
             where x.line_id = any (loose) and x.kind in ('refund', 'void') and x.refund_id is null
               and l.kind in ('refund', 'void') and l.refund_id is null
               and exists (select from tekil.settlement_consequence c
                            where c.file_id = l.file_id and c.line_id = l.line_id and c.state = 'pending' and not c.is_corrected)));
        perform tekil.match_lines(loose, true);
        perform tekil.match_lines(loose, false);
        perform tekil.match_rest(loose);
    end if;
    told := array(select j from tekil.judge_lines(of_lines) j union all select j from tekil.judge_absences(of_absences) j);

    perform tekil.take_back_deposits(array_agg(t.line_id))
       from unnest(told) t where t.facts ->> 'kind' = 'entry' and t.verdict = 'settled' having count(*) > 0;
    charged_back := array(select distinct t.payment_id from unnest(told) t
                           where t.payment_id is not null and t.facts ->> 'kind' in ('chargeback', 'chargeback_reversal'));

    withdrawals := array(select t.subject from unnest(told) t where t.verdict in ('withdrawn', 'returned'));
    -- All records before the first account, whichever way each of these ends.
    perform from tekil.idempotency_record r
      where r.operation_id = any (array(select coalesce(t.refund_id, t.payment_id) from unnest(told) t
                                         where t.verdict in ('charged', 'ask', 'refunded', 'not_charged', 'duplicate_charge'))
                                  || charged_back || withdrawals)
      order by r.merchant_id, r.idempotency_key for no key update;
    ending := array(select t from unnest(told) t where t.verdict in ('refunded', 'not_charged', 'withdrawn', 'returned') order by t.consequence_id);
    if cardinality(ending) + cardinality(charged_back) > 0 then
        perform tekil.lock_for_ends(
            array(select t.payment_id from unnest(told) t where t.verdict in ('refunded', 'not_charged', 'charged'))
                || charged_back,
            array(select t.refund_id from unnest(ending) t where t.refund_id is not null) || withdrawals);
        -- It may have been sent once more, or found, before the locks were had.
        ending := array(select t from unnest(ending) t where t.verdict <> 'not_charged' order by t.consequence_id)
                  || array(select j from tekil.judge_absences((select array_agg(t.consequence_id) from unnest(ending) t where t.verdict = 'not_charged')) j
                            order by j.consequence_id);
        for at in 1 .. cardinality(ending) loop
            if ending[at].verdict in ('refunded', 'not_charged') then
                ending[at].verdict := tekil.end_by_evidence(ending[at]);
            elsif ending[at].verdict in ('withdrawn', 'returned') then
                ending[at].verdict := tekil.apply_withdrawal_line(ending[at].line_id, instance);
            end if;
        end loop;
        told := array(select t from unnest(told) t where t.verdict not in ('refunded', 'not_charged', 'withdrawn', 'returned')) || ending;
    end if;

    -- Refunds need the prepared charge's id (pi_…), so an id of another type (ch_…) does not replace it.
    select tekil.complete_charged(coalesce(array_agg(c.payment_id), '{}'), array_agg(c.reference), instance) into completed
      from (select distinct on (t.payment_id) t.payment_id,
                   coalesce((select r.reference from tekil.prepared_reference(t.payment_id) r (reference)
                              where split_part(r.reference, '_', 1) <> split_part(t.reference, '_', 1)),
                            t.reference) as reference
              from unnest(told) t
             where t.verdict = 'charged' order by t.payment_id, t.line_id) c;
    perform tekil.ask_for_aliases(completed);
    told := array(select row (t.consequence_id, t.file_id, t.line_id, t.payment_id, t.refund_id,
                         case when t.verdict = 'charged' and t.payment_id <> all (completed) then 'wait'
                              -- Another match was taken back meanwhile: it is the payment's own charge.
                              when t.verdict = 'duplicate_charge' and (select m.line_id from tekil.settlement_match m where m.line_id = t.line_id) is not null
                                   then 'settled'
                              else t.verdict end,
                         t.subject, t.truth, t.reference, t.amount_minor, t.currency, t.facts)::tekil.settlement_verdict
                    from unnest(told) t);
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
    select p.merchant_id, p.idempotency_key, p.operation_id, 'settlement', instance, t.facts || jsonb_build_object('verdict', t.verdict)
      from unnest(told) t join tekil.payment p on p.operation_id = t.payment_id
     where t.verdict not in ('wait', 'ask', 'settled') order by t.consequence_id;

    perform tekil.open_subject_cases(array_agg(t.verdict), array_agg(t.payment_id), array_agg(t.subject), array_agg(t.line_id),
                array_agg(t.truth), array_agg(t.facts), instance)
       from (select x.* from unnest(told) x join tekil.case_kind k on k.kind = x.verdict
              where x.verdict not in ('chargeback', 'chargeback_reversed') or x.payment_id is null order by x.consequence_id) t
     having count(*) > 0;
    perform tekil.review_cases(array_agg(c.case_id))
       from unnest(told) t
       join tekil.reconciliation_case c on c.kind in ('withdrawal_mismatch', 'withdrawal_contradicted') and c.subject = t.subject and c.state = 'open'
      where t.facts ? 'withdrawalId' having count(*) > 0;
    if cardinality(charged_back) > 0 then
        perform tekil.follow_disputes(charged_back, instance);
    end if;
    if exists (select from unnest(told) t where t.verdict = 'unexpected_refund') then
        perform tekil.close_given_back(array(select t.line_id from unnest(told) t where t.verdict = 'unexpected_refund'));
    end if;
    -- A payment that reports lack may be a charge that nothing names, whichever of the two is told first.
    if exists (select from unnest(told) t where t.verdict = 'unexpected_charge' or t.line_id is null and t.verdict in ('missing_charge', 'wait')) then
        perform tekil.propose_payments(array(select t.line_id from unnest(told) t where t.verdict = 'unexpected_charge'),
                    array(select t.payment_id from unnest(told) t where t.line_id is null and t.verdict in ('missing_charge', 'wait')));
    end if;
    perform tekil.end_consequences(told, instance);
    perform tekil.close_offset_cases(array_agg(t.payment_id))
       from unnest(told) t where t.verdict = 'settled' and t.facts ->> 'kind' in ('refund', 'refund_reversal')
     having count(*) > 0;
    return next row ('looked', '', cardinality(taken))::tekil.settlement_count;
    return query select 'consequence', t.verdict, count(distinct coalesce(t.refund_id, t.subject)) from unnest(told) t group by t.verdict;
end
$$;
grant execute on function tekil.apply_consequences(uuid, bigint, int) to tekil_engine;

-- Notes which of these lines something is still to be concluded from: they are about charges, refunds or chargebacks, and
-- settle nothing that is Completed. What it is, is decided when it is looked at.
create or replace function tekil.note_open_lines(line_ids bigint[]) returns void
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    insert into tekil.settlement_consequence (file_id, line_id, payment_id, state, next_at)
    select l.file_id, l.line_id, l.payment_id, case f.consequences when 'held' then 'held' else 'pending' end, clock_timestamp()
      from unnest(line_ids) with ordinality as i (line_id, place)
      cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
      cross join lateral (select * from tekil.settlement_file x where x.file_id = l.file_id offset 0) f
     where l.is_booked and l.amount_minor <> 0 and l.kind in ('sale', 'capture_reversal', 'refund', 'refund_reversal', 'chargeback',
                                                                'chargeback_reversal', 'void')
       and (select coalesce((select r.status from tekil.refund r where r.refund_id = m.leg_id),
                            (select p.status from tekil.payment p where p.operation_id = m.leg_id))
              from tekil.settlement_match m where m.line_id = l.line_id) is distinct from 'Completed'
     order by i.place
$$;
grant execute on function tekil.note_open_lines(bigint[]) to tekil_engine;

-- Locks everything that the ends of these payments, refunds and withdrawals touch, before the first of them, in the order that all keep:
-- records, payments, withdrawals, accounts, each by key. So ends that are made one after the other meet an engine's batches in order.
create or replace function tekil.lock_for_ends(payment_ids uuid[], other_ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform from tekil.idempotency_record r where r.operation_id = any (payment_ids || other_ids)
      order by r.merchant_id, r.idempotency_key for no key update;
    perform from tekil.payment p where p.operation_id = any (payment_ids) order by p.operation_id for no key update;
    perform from tekil.withdrawal w where w.withdrawal_id = any (other_ids) order by w.withdrawal_id for no key update;
    perform from tekil.account a
     where a.account_id in (select unnest(array[p.account_id, p.collection_account_id]) from tekil.payment p
                             where p.operation_id = any (payment_ids)
                            union all
                            select unnest(array[w.account_id, c.account_id]) from tekil.withdrawal w
                              join tekil.account c on c.kind = 'system' and c.purpose = 'clearing' and c.currency = w.currency
                               and c.provider_id = w.provider_id
                             where w.withdrawal_id = any (other_ids))
     order by a.account_id for no key update;
end
$$;
grant execute on function tekil.lock_for_ends(uuid[], uuid[]) to tekil_engine;

-- Completes payments of which a settlement line is the provider's word that it charged them: by the very routine that books
-- its answers, whoever holds their leases. What the books refuse fails alone, and is a case. Returns what was completed;
-- what is missing had ended or was refused.
create or replace function tekil.complete_charged(payment_ids uuid[], references_ text[], instance uuid) returns uuid[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    times constant int := cardinality(payment_ids);
    has_staged constant boolean := exists (select from tekil.payment p where p.operation_id = any (payment_ids) and p.stage is not null);
    done uuid[] := '{}';
begin
    if times = 0 then
        return done;
    end if;
    begin
        if not has_staged then
            return array(
                select b.operation_id
                  from tekil.finish_operations(payment_ids, array(select r.lease_epoch from unnest(payment_ids) with ordinality i (id, place)
                                                                join tekil.idempotency_record r on r.operation_id = i.id order by i.place),
                           array_fill(null::int, array[times]), array_fill('captured'::text, array[times]), references_,
                           array_fill('settlement'::text, array[times]), array_fill(null::int, array[times]),
                           array_fill(null::text, array[times]), instance, array_fill(false, array[times])) b
                 where b.result = 'done');
        elsif times = 1 and (select p.stage from tekil.payment p where p.operation_id = payment_ids[1]) in ('AwaitingCustomer', 'Authorized') then
            perform tekil.finish_operations(payment_ids, '{0}', '{null}', '{captured}', references_, '{settlement}', '{null}', '{null}',
                instance, '{false}');
            return array(select p.operation_id from tekil.payment p where p.operation_id = payment_ids[1] and p.status = 'Completed');
        elsif times = 1 then -- it may have no open operation, so it ends like one that operators resolve
            perform tekil.move_stages(array[tekil.move_of(l.operation_id, 'settlement', reference => references_[1])], clock_timestamp())
               from (select p.operation_id from tekil.payment p where p.operation_id = payment_ids[1] and p.stage = 'Unknown' for no key update) l;
            return case tekil.end_unknown_payment(payment_ids[1], 'charged', null, 'settlement', 'engine ' || instance, clock_timestamp())
                       when 'done' then payment_ids else done end;
        end if;
    exception when data_exception or integrity_constraint_violation or raise_exception then
        if times = 1 then
            perform tekil.open_cases(array['cannot_post'], payment_ids, array[coalesce(references_[1], '')],
                        array[jsonb_build_object('code', 'settlement', 'detail', left(sqlerrm, 500))], instance);
            return done;
        end if;
    end;
    for at in 1 .. times loop
        done := done || tekil.complete_charged(payment_ids[at:at], references_[at:at], instance);
    end loop;
    return done;
end
$$;
grant execute on function tekil.complete_charged(uuid[], text[], uuid) to tekil_engine;

-- Ends one refund that a settlement line proves, or one payment whose absence is proved. Returns what became of it: the
-- verdict, or wait where something may still be under way or the books refuse it.
create or replace function tekil.end_by_evidence(told tekil.settlement_verdict) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    source constant text := 'settlement file ' || told.file_id;
    outcome text;
begin
    outcome := case told.verdict
        when 'refunded' then tekil.end_unknown('refund', told.refund_id, 'refunded', 'settlement', source, clock_timestamp())
        when 'not_charged' then tekil.end_unknown_payment(told.payment_id, 'not_charged', null, 'settlement', source, clock_timestamp()) end;
    return case outcome when 'done' then told.verdict else 'wait' end;
exception when data_exception or integrity_constraint_violation or raise_exception then
    return 'wait';
end
$$;
grant execute on function tekil.end_by_evidence(tekil.settlement_verdict) to tekil_engine;

-- Ends those of these consequences whose line has just settled a Completed payment or refund, because nothing follows from it.
create or replace function tekil.end_settled_lines(consequence_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
begin
    update tekil.settlement_consequence c set state = 'done', outcome = 'settled', ended_at = clock_timestamp()
     where c.consequence_id = any (consequence_ids) and not c.is_corrected and c.line_id is not null
       and (select coalesce((select r.status from tekil.refund r where r.refund_id = m.leg_id),
                            (select p.status from tekil.payment p where p.operation_id = m.leg_id))
              from tekil.settlement_match m where m.line_id = c.line_id) = 'Completed';
end
$$;
grant execute on function tekil.end_settled_lines to tekil_engine;

-- Writes what a batch of consequences came to. What must wait is looked at again after a pause that grows with each look; the
-- operation that a provider has to be asked for is due at once.
create or replace function tekil.end_consequences(told tekil.settlement_verdict[], instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    moment constant timestamptz := clock_timestamp();
begin
    update tekil.settlement_consequence c
       set state = case when t.verdict in ('wait', 'ask', 'unconfirmed_line') then 'pending' else 'done' end,
           outcome = case when t.verdict in ('wait', 'ask', 'unconfirmed_line') then null else t.verdict end,
           ended_at = case when t.verdict in ('wait', 'ask', 'unconfirmed_line') then null else moment end,
           tries = c.tries + 1, next_at = moment + least(interval '1 second' * 2 ^ least(c.tries, 12), interval '10 minutes')
      from unnest(told) t where c.consequence_id = t.consequence_id;
    -- A line that says the contrary of how its payment ended settles nothing.
    perform tekil.reverse_matches(
        array(select t.line_id from unnest(told) t where t.verdict in ('late_capture', 'refund_contradicted')
                 or t.verdict = 'settled' and t.refund_id is null -- a sale that the provider has voided
                    and (select p.status from tekil.payment p where p.operation_id = t.payment_id) = 'Failed'
                 or t.line_id is not null and (select r.status from tekil.refund r where r.refund_id = t.refund_id) = 'Failed'),
        'engine ' || instance, 'its payment or refund has failed');
    perform tekil.reverse_matches(
        array(select t.line_id from unnest(told) t where t.verdict = 'amount_mismatch'),
        'engine ' || instance, 'the provider took less than the line tells');
    perform tekil.close_unconfirmed_lines(array_agg(t.payment_id), instance)
       from unnest(told) t
      where t.verdict not in ('wait', 'ask', 'unconfirmed_line')
        and (select min(x.case_id) from tekil.reconciliation_case_fact x where x.kind = 'unconfirmed_line' and x.subject = t.payment_id) is not null
     having count(*) > 0;
    update tekil.idempotency_record r set locked_until = moment
     where r.operation_id in (select coalesce(t.refund_id, t.payment_id) from unnest(told) t where t.verdict = 'ask')
       and r.status = 'Unknown' and r.lease_holder is null and r.locked_until > moment;
    perform tekil.prompt_inquiry(a.payment_id) from (select distinct t.payment_id from unnest(told) t where t.verdict = 'ask' order by 1) a;
end
$$;
grant execute on function tekil.end_consequences(tekil.settlement_verdict[], uuid) to tekil_engine;

-- Looks again at the chargebacks of payments whose charge this file tells: which charge is the payment's own is known better now, and with
-- it what was charged back of it.
create or replace function tekil.review_chargebacks(file_id bigint) returns void
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    update tekil.settlement_consequence c set state = 'pending', outcome = null, ended_at = null, next_at = clock_timestamp()
      from tekil.settlement_line b
     where b.provider_id = (select f.provider_id from tekil.settlement_file f where f.file_id = review_chargebacks.file_id)
       and b.kind = 'chargeback' and b.file_id <> review_chargebacks.file_id
       and (select count(*) from tekil.settlement_line l
             where l.payment_id = b.payment_id and l.kind = 'sale' and l.file_id = review_chargebacks.file_id) > 0
       and c.file_id = b.file_id and c.line_id = b.line_id and c.state = 'done' and not c.is_corrected
$$;
grant execute on function tekil.review_chargebacks(bigint) to tekil_engine;

-- What a consequence comes to as things stand now (tekil.judge_lines, tekil.judge_absences). Verdicts that end something:
-- charged, refunded, not_charged, withdrawn, returned; settled: nothing is left to do; wait: not yet;
-- every other one is a kind of case.
create type tekil.settlement_verdict as (
    consequence_id bigint, file_id bigint, line_id bigint, payment_id uuid, refund_id uuid, verdict text, subject uuid,
    truth text, reference text, amount_minor bigint, currency text, facts jsonb);
