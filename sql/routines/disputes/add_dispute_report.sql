-- needs: disputes/follow_disputes disputes/name_dispute_lines cases/open_subject_cases
-- Stores a report and applies it. The caller holds the payment.
create or replace function tekil.add_dispute_report(report tekil.dispute_report, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
begin
    -- A win stands until a movement or a line takes the money again, so people must see the contradiction.
    perform tekil.open_subject_cases('{dispute_contradicted}', array[report.operation_id], array[report.operation_id], null,
                array[coalesce(report.reference, '')],
                array[jsonb_strip_nulls(jsonb_build_object('providerReference', report.reference, 'amountMinor', report.amount_minor,
                    'currency', report.currency))], instance)
       from tekil.dispute_report r
      where r.operation_id = report.operation_id and r.reference is not distinct from report.reference and report.status = 'lost'
        and report.movements is null and r.source = 'event'
     having bool_or(r.status = 'won') and not bool_or(r.status = 'lost');
    report.report_id := nextval(pg_get_serial_sequence('tekil.dispute_report', 'report_id'));
    insert into tekil.dispute_report overriding system value select report.*;
    perform tekil.name_dispute_lines(report.provider_id, array(
        select l.line_id from tekil.settlement_line l where l.provider_id = report.provider_id and l.kind = 'chargeback' and l.payment_id is null
        union all
        select l.line_id from tekil.settlement_line l
         where l.provider_id = report.provider_id and l.kind = 'chargeback_reversal' and l.payment_id is null));
    perform tekil.follow_disputes(array[report.operation_id], instance, report.reported_by);
end
$$;
revoke all on function tekil.add_dispute_report(tekil.dispute_report, uuid) from public;
