-- needs: bookings/is_denial bookings/is_duplicate reports/report_facts evidence/report_contradictions reports/report_row cases/open_subject_cases operations/finish_row operations/outcome_name secrets/mask_payment_method corrections/booking_count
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
revoke all on function tekil.open_report_cases from public;
grant execute on function tekil.open_report_cases to tekil_engine;
