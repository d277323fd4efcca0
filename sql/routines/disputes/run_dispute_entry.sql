-- needs: actions/action_run disputes/entered_dispute disputes/add_dispute_report
-- Stores an approved record_dispute as a report, and applies it.
create or replace function tekil.run_dispute_entry(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    report tekil.dispute_report := (select tekil.entered_dispute(p, held.amount_minor, held.evidence)
                                      from tekil.payment p where p.operation_id = held.operation_id);
begin
    report.reported_by := posted_by;
    perform tekil.add_dispute_report(report, held.lease_holder);
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_dispute_entry(tekil.action_request, text) from public;
