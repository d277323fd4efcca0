-- needs: actions/action_run settlement/void/preview_void settlement/void/lock_for_void settlement/void/apply_void
-- Executes an approved void_settlement, if its effect under the locks is still the approved one.
create or replace function tekil.run_void(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set work_mem = '256MB'
    set jit = off
as $$
declare
    file constant tekil.settlement_file := (select f from tekil.settlement_file f where f.file_id = held.object_id::bigint);
    plan tekil.void_plan;
begin
    perform from tekil.settlement_turn t where t.provider_id = file.provider_id and t.staged_file_id is null for update skip locked;
    if not found and exists (select from tekil.settlement_turn t where t.provider_id = file.provider_id)
       or file.kind = 'statement' and exists (select from tekil.staged_statements()) then
        return row (null, null, '{}')::tekil.action_run; -- an import is running
    end if;
    plan := tekil.lock_for_void(file);
    if (tekil.preview_void(held.object_id)).effect <> held.effect then
        return row ('stale', 'stale', '{}')::tekil.action_run;
    end if;
    perform tekil.apply_void(file, plan, held.request_id, posted_by, held.lease_holder);
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_void(tekil.action_request, text) from public;
