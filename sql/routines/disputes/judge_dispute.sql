-- needs: reports/with_rule
-- The rule for a dispute event. A further opening is a second chargeback, unless its deadline is no later than the first one's.
create or replace function tekil.judge_dispute(report tekil.dispute_report, known tekil.dispute) returns tekil.report_row
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    judged tekil.report_row;
begin
    judged.owner_id := report.operation_id;
    judged.object_id := coalesce(known.dispute_id, report.operation_id);
    judged.kind := 'dispute';
    judged.reference := report.reference;
    judged.amount_minor := report.amount_minor;
    judged.state := case when known.is_inquiry then case known.status when 'open' then 'Inquiry' else 'InquiryClosed' end
                         else coalesce(initcap(known.status), 'None') end;
    judged.report := case when report.movements is not null then 'movement'
        when report.status = 'open' and (report.evidence_due_at > known.evidence_due_at and not known.is_inquiry or exists (
             select from tekil.dispute_report r
              where r.operation_id = report.operation_id and r.reference is not distinct from report.reference and r.source = 'event' and r.status = 'open'
                and r.is_answered = report.is_answered and (report.evidence_due_at <= r.evidence_due_at) is not true)) then 'reopened'
        else report.status end;
    return tekil.with_rule(judged);
end
$$;
revoke all on function tekil.judge_dispute from public;
