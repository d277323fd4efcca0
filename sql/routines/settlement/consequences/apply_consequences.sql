-- needs: settlement/matching/reverse_outdated_matches settlement/consequences/close_offset_cases recovery/ask_for_aliases settlement/files/settlement_count settlement/matching/pair_refunds settlement/matching/match_lines settlement/matching/match_rest settlement/consequences/judge_lines settlement/consequences/judge_absences settlement/consequences/complete_charged settlement/consequences/lock_for_ends settlement/consequences/end_by_evidence settlement/payouts/take_back_deposits settlement/consequences/end_consequences settlement/matching/propose_payments cases/open_subject_cases cases/close_given_back disputes/follow_disputes settlement/withdrawals/apply_withdrawal_line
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
                   coalesce((select max(x.reference) from tekil.prepared_charge x where x.operation_id = t.payment_id
                                and split_part(x.reference, '_', 1) <> split_part(t.reference, '_', 1)), t.reference) as reference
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
revoke all on function tekil.apply_consequences(uuid, bigint, int) from public;
grant execute on function tekil.apply_consequences(uuid, bigint, int) to tekil_engine;
