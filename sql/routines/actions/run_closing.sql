-- needs: bookings/review_cases clearing/lines/clear_again cost/review_refunds_due actions/action_run operations/drop_claims
-- Ends a case by the word of the people who asked and decided.
create or replace function tekil.run_closing(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.reconciliation_case_fact f set is_voided = true
     where f.case_id = held.object_id::bigint and held.reason_code = 'report_wrong' and f.facts ? 'answer'
       and not exists (select from tekil.case_booking b where b.case_id = f.case_id);
    perform tekil.review_refunds_due(held.operation_id);
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp(), is_refund_due = false
     where c.case_id = held.object_id::bigint;
    -- The refund of a charge that is now marked as refunded may have been reported first.
    perform tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c
                                      where c.operation_id = held.operation_id and c.kind = 'unexpected_refund' and c.state = 'open'))
      where held.kind = 'return_charge';
    perform tekil.drop_claims(array[c.subject], array['{"code":"cannot_be_booked"}'::jsonb], null, clock_timestamp())
       from tekil.reconciliation_case c where c.case_id = held.object_id::bigint and c.kind like '%\_in\_doubt';
    perform tekil.clear_again(c.line_id) from tekil.reconciliation_case c join tekil.provider v using (provider_id)
      where c.case_id = held.object_id::bigint and v.expects_other_traffic;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_closing(tekil.action_request) from public;
