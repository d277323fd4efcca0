-- needs: actions/action_run
-- Ends a case by the word of the people who asked and decided.
create or replace function tekil.run_closing(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp() where c.case_id = held.object_id::bigint;
    with freed as (
        delete from tekil.idempotency_record r using tekil.reconciliation_case c
         where c.case_id = held.object_id::bigint and c.kind = 'claim_in_doubt' and r.operation_id = c.subject
           and not exists (select from tekil.payment p where p.operation_id = r.operation_id)
        returning r.merchant_id, r.idempotency_key, r.operation_id)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts)
    select f.merchant_id, f.idempotency_key, f.operation_id, 'refused', '{"code":"cannot_be_booked"}' from freed f;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_closing(tekil.action_request) from public;
