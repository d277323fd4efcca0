-- needs: stages/follow_page reports/judge_report reports/keep_report operations/decided_row stages/follow_provider stages/refresh_stage
-- Judges reports, keeps them as evidence, and returns what follows besides the end of their own operations: the steps that they end,
-- the moves of staged payments, and the contradictions. The caller holds the records and the payments.
create or replace function tekil.route_reports(reports tekil.finish_row[], answers text[], details text[], instance uuid, moment timestamptz,
    out steps tekil.finish_row[], out moves tekil.stage_move[], out contradictions tekil.report_row[])
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    r tekil.finish_row;
    step tekil.finish_row;
    judged tekil.report_row;
    source text;
    followed tekil.finish_row[] := '{}';
begin
    foreach r in array reports loop
        source := case when r.code = 'settlement' then 'file' when r.asked then 'update' else 'response' end;
        judged := tekil.judge_report(r.operation_id, r.outcome, r.code, r.reference, answers[r.arrival], details[r.arrival]::jsonb);
        if judged.applies_to = 'payment' then
            perform tekil.keep_report(judged, source);
            r.operation_id := judged.owner_id;
            if judged.kind = 'cancellation' then
                r.outcome := 'lapsed';
            elsif judged.report <> 'declined' then -- the capture's amount need not be the payment's
                r.outcome := 'unknown';
                r.code := 'amount_mismatch';
                details[r.arrival] := jsonb_strip_nulls(jsonb_build_object('chargedMinor', judged.amount_minor));
            end if;
            judged := tekil.judge_report(r.operation_id, r.outcome, r.code, r.reference, answers[r.arrival], details[r.arrival]::jsonb);
        end if;
        perform tekil.keep_report(judged, source);
        judged.arrival := r.arrival;
        if judged.verdict = 'contradiction' then
            contradictions := contradictions || judged;
        end if;
        continue when judged.kind is distinct from 'staged' or judged.state in ('Processing', 'Unknown', 'Pending');
        if details[r.arrival]::jsonb ?| '{lastDeclineCode,pendingReason}' then
            perform tekil.follow_page(judged, details[r.arrival]::jsonb, moment);
        end if;
        if judged.applies_to = 'step' then
            step := tekil.decided_row(judged.step_id, 'Completed');
            select r.arrival, 'captured', r.reference, true into step.arrival, step.outcome, step.reference, step.asked;
            steps := steps || step;
        end if;
        -- An open capture may have come before its hold expired, so tekil.hold_has_ended applies that only if the capture fails.
        if judged.verdict = 'apply' and judged.report <> 'extended' and judged.state <> 'Capturing'
           or judged.report = 'other_amount' and judged.state in ('AwaitingCustomer', 'Authorized', 'Canceling') then
            followed := followed || r;
        elsif judged.verdict <> 'contradiction' then
            perform tekil.refresh_stage(judged, details[r.arrival]::jsonb, moment);
        end if;
    end loop;
    moves := array(select tekil.follow_provider(followed, details, instance, moment) where cardinality(followed) > 0);
end
$$;
revoke all on function tekil.route_reports from public;
grant execute on function tekil.route_reports to tekil_engine;
