-- needs: operations/operation bookings/review_cases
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
revoke all on function tekil.close_contradictions from public;
grant execute on function tekil.close_contradictions to tekil_engine;
