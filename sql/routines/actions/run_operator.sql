-- needs: actions/action_run people/change_operator
-- Changes the person as was asked.
create or replace function tekil.run_operator(held tekil.action_request) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    outcome text := tekil.change_operator(held.object_id::bigint, held.evidence ->> 'change', held.evidence ->> 'role');
begin
    return case outcome when 'done' then row ('executed', null, '{}')::tekil.action_run
                        when 'partly' then row ('executed', 'needs_superuser', '{}')::tekil.action_run
                        else row ('failed', outcome, '{}')::tekil.action_run end;
end
$$;
revoke all on function tekil.run_operator(tekil.action_request) from public;
