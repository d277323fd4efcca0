-- needs: operations/operation
-- Closes the report_contradicted cases of those operations that have reached a final state.
create or replace function tekil.close_contradictions(ids uuid[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
     where c.kind = 'report_contradicted' and c.state = 'open' and c.subject = any (ids)
       and (select o.completed_at from tekil.operation o where o.operation_id = c.subject limit 1) is not null;
end
$$;
revoke all on function tekil.close_contradictions(uuid[]) from public;
grant execute on function tekil.close_contradictions(uuid[]) to tekil_engine;
