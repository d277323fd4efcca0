-- A final state never changes. A report that contradicts it opens a case.

-- Opens the cases of reports that contradict Tekil's records. A case belongs to the payment or withdrawal, so one about a refund or a
-- step names that in its facts. `reported` and `answers` are indexed by arrival.
create or replace function tekil.open_report_cases(contradictions tekil.report_row[], reported tekil.finish_row[], answers text[], instance uuid)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    judged tekil.report_row;
    r tekil.finish_row;
    facts jsonb;
    truth text;
begin
    foreach judged in array contradictions loop
        if judged.case_kind = 'report_contradicted' then
            perform tekil.report_contradictions(array[judged.object_id], instance);
            continue;
        end if;
        r := reported[judged.arrival];
        r.operation_id := judged.object_id;
        r.outcome := case judged.report when 'lapsed' then 'lapsed' else r.outcome end;
        facts := tekil.report_facts(r, answers[r.arrival]);
        -- Every charge of a Failed payment is a late one.
        if judged.case_kind = 'duplicate_charge' and (select p.status from tekil.payment p where p.operation_id = judged.owner_id) = 'Failed' then
            judged.case_kind := 'late_capture';
        end if;
        truth := case when judged.kind not in ('charge', 'staged') then concat_ws(' ', judged.kind, r.operation_id, coalesce(r.reference, facts ->> 'proof'))
                      when judged.case_kind = 'late_decline' and not tekil.is_duplicate(judged.owner_id, r.reference) then r.outcome
                      else coalesce(r.reference, '') end;
        -- A second execution is known by its reference, until it is declined. A revision is news again after a booking, a file or a different report.
        if judged.case_kind not in ('late_capture', 'duplicate_charge', 'late_authorization')
           and not (judged.report = 'other_reference' and judged.state in ('Completed', 'PaidLate', 'Returned') and (
                    select tekil.is_denial(f.facts) from tekil.reconciliation_case_fact f
                     where (f.kind, f.subject) = (judged.case_kind, judged.owner_id) and f.facts ->> 'providerReference' = r.reference
                       and not f.is_voided order by f.at desc limit 1) is not true)
           and (judged.state <> 'Mismatched' or judged.report = 'other_amount')
           and exists (select from tekil.reconciliation_case_fact f
                        where (f.kind, f.subject, f.truth) = (judged.case_kind, judged.owner_id, truth)
                          and (tekil.booking_count(judged.owner_id) > 0 or f.facts -> 'answer' <> facts -> 'answer' and (
                               exists (select from tekil.settlement_line l join tekil.settlement_file s using (file_id)
                                        where (l.payment_id = judged.owner_id or l.withdrawal_id = judged.owner_id) and s.imported_at > f.at)
                               or exists (select from tekil.judged_report k
                                           where k.owner_id = judged.owner_id and k.object_id = judged.object_id and k.verdict = 'contradiction'
                                             and (k.report, k.amount_minor) is distinct from (judged.report, judged.amount_minor))
                               or (select m.amount_minor from tekil.reported_money(f.facts ->> 'answer') m) <> judged.amount_minor)
                               or f.facts ? 'lineId' and (judged.report = 'declined' or abs((f.facts ->> 'amountMinor')::bigint) <> judged.amount_minor
                                   or (select c.state from tekil.reconciliation_case c where c.case_id = f.case_id) <> 'open'))) then
            truth := concat_ws(' ', truth, left(md5(concat(facts ->> 'answer', r.outcome, tekil.booking_count(judged.owner_id))), 8));
        end if;
        perform tekil.open_subject_cases(array[judged.case_kind], array[case when judged.kind <> 'withdrawal' then judged.owner_id end],
            array[judged.owner_id], null, array[truth], array[facts], instance);
    end loop;
end
$$;
grant execute on function tekil.open_report_cases to tekil_engine;

-- An outcome as the facts of a case.
create or replace function tekil.report_facts(r tekil.finish_row, answer text) returns jsonb
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (
        select jsonb_strip_nulls(jsonb_build_object('attempt', r.attempt, 'proof', tekil.outcome_name(o.kind, r.outcome), 'code', r.code,
                   'httpStatus', r.http_status, 'providerReference', r.reference, 'answer', left(tekil.mask_payment_method(answer), 2000),
                   'asked', nullif(r.asked, false)))
               || case o.operation_id when o.payment_id then '{}' else jsonb_build_object(o.kind || 'Id', o.operation_id, o.kind || 'Status', o.status,
                      'amountMinor', o.amount_minor, 'atRiskMinor', o.amount_minor) end
               || case when o.payment_id is null then jsonb_build_object('providerId', o.provider_id, 'currency', o.currency) else '{}' end
          from tekil.operation o where o.operation_id = r.operation_id limit 1);
end
$$;
grant execute on function tekil.report_facts to tekil_engine;

-- Opens the cases of requests that were sent late, and of outcomes that the ledger refused. The other arrays are indexed by arrival.
-- A send was late if its first byte left at or after send_before, or after another engine took the operation over.
create or replace function tekil.open_outcome_cases(reported tekil.finish_row[], answers text[], sent_after_us bigint[],
    sent_late boolean[], instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.open_subject_cases(array_agg(f.kind), array_agg(o.payment_id), array_agg(coalesce(o.payment_id, o.operation_id)), null,
                array_agg(case o.operation_id when o.payment_id then coalesce(f.truth, '')
                               else concat_ws(' ', o.kind, o.operation_id, coalesce(f.truth, r.outcome)) end),
                array_agg(tekil.report_facts(r, answers[r.arrival]) || jsonb_strip_nulls(f.facts)), instance)
       from unnest(reported) r
      cross join lateral (select * from tekil.operation x where x.operation_id = r.operation_id limit 1) o
       left join tekil.provider_attempt a on a.operation_id = r.operation_id and a.attempt = r.attempt
      cross join lateral (select a.started_at + sent_after_us[r.arrival] * interval '1 microsecond' as sent_at) s
      cross join lateral (
            select 'late_send', 'attempt ' || r.attempt, jsonb_build_object('sendBefore', tekil.utc_text(a.send_before), 'sentAt', tekil.utc_text(s.sent_at))
             where sent_late[r.arrival] or exists (
                   select from tekil.key_event k where k.merchant_id = o.merchant_id and k.idempotency_key = o.idempotency_key and k.kind = 'takeover'
                      and k.operation_id = o.operation_id and k.at between a.started_at and s.sent_at)
            union all
            select 'cannot_post', r.reference, '{}' where r.outcome = 'unknown' and r.code = 'posting_failed' and r.was is not null) f (kind, truth, facts)
     having count(*) > 0;
end
$$;
grant execute on function tekil.open_outcome_cases to tekil_engine;

-- The provider could not find these operations. Each Unknown one that it had reported as pending gets a case;
-- the other kinds of report have opened their own.
create or replace function tekil.report_contradictions(ids uuid[], instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.open_subject_cases('{report_contradicted}', array[o.payment_id], array[r.operation_id], null, '{not_found}',
               array[jsonb_strip_nulls(jsonb_build_object('code', r.code, 'providerReference', r.reference,
                   'refundId', case o.kind when 'refund' then o.operation_id end,
                   'atRiskMinor', case when o.operation_id <> o.payment_id then o.amount_minor end))
                     || case o.kind when 'withdrawal' then jsonb_build_object('withdrawalId', o.operation_id, 'providerId', o.provider_id,
                            'atRiskMinor', o.amount_minor, 'currency', o.currency) else '{}' end], instance)
      from tekil.provider_report r
     cross join lateral (select * from tekil.operation x where x.operation_id = r.operation_id limit 1) o
     where r.operation_id = any (ids) and r.code = 'pending' and o.status = 'Unknown';
end
$$;
grant execute on function tekil.report_contradictions(uuid[], uuid) to tekil_engine;

-- Follows the open cases of operations that may have ended: closes those that the end explains, and reviews the differences, which can be booked now.
create or replace function tekil.close_contradictions(ids uuid[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    cases constant bigint[] := array(
        select c.case_id from tekil.reconciliation_case c where c.operation_id = any (ids) and c.resolved_at is null
        union all
        select c.case_id from tekil.reconciliation_case c where c.subject = any (ids) and c.operation_id is null and c.resolved_at is null);
begin
    if cardinality(cases) > 0 then
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.case_id = any (cases) and case c.kind
               when 'report_contradicted' then (select o.completed_at from tekil.operation o where o.operation_id = c.subject limit 1) is not null
               when 'capture_contradicted' then not c.facts ? 'captureId' and (select p.status from tekil.payment p where p.operation_id = c.subject) = 'Failed' end;
        perform tekil.review_cases(cases);
    end if;
end
$$;
grant execute on function tekil.close_contradictions to tekil_engine;
