-- needs: disputes/judge_dispute disputes/dispute_of disputes/with_rounds reports/keep_report disputes/follow_disputes disputes/name_dispute_lines cases/open_subject_cases
-- Stores a report and applies it. The caller holds the payment.
create or replace function tekil.add_dispute_report(report tekil.dispute_report, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = report.operation_id);
    known constant tekil.dispute := tekil.dispute_of(report.operation_id, report.reference);
    doubted constant bigint := least(case report.currency when known.currency then report.amount_minor end, known.amount_minor);
    judged tekil.report_row;
begin
    if report.source = 'event' then
        judged := tekil.judge_dispute(report, known);
        perform tekil.keep_report(judged, 'update');
        report := case judged.verdict when 'apply' then tekil.with_rounds(paid, report, known) else report end;
    end if;
    report.report_id := nextval(pg_get_serial_sequence('tekil.dispute_report', 'report_id'));
    insert into tekil.dispute_report overriding system value select report.*;
    perform tekil.name_dispute_lines(report.provider_id, array(
        select l.line_id from tekil.settlement_line l where l.provider_id = report.provider_id and l.kind = 'chargeback' and l.payment_id is null
        union all
        select l.line_id from tekil.settlement_line l
         where l.provider_id = report.provider_id and l.kind = 'chargeback_reversal' and l.payment_id is null));
    perform tekil.follow_disputes(array[report.operation_id], instance, report.reported_by);
    perform tekil.open_subject_cases(array[judged.case_kind], array[paid.operation_id], array[paid.operation_id], null,
                array['report ' || report.report_id], array[jsonb_strip_nulls(jsonb_build_object('providerReference', report.reference,
                    'proof', case report.status when 'open' then 'disputed' else 'dispute_lost' end, 'amountMinor', -doubted,
                    'currency', known.currency, 'atRiskMinor', case known.currency when paid.currency then doubted end))], instance)
      where judged.verdict = 'contradiction' and (tekil.dispute_of(paid.operation_id, report.reference)).status = 'won';
end
$$;
revoke all on function tekil.add_dispute_report(tekil.dispute_report, uuid) from public;
