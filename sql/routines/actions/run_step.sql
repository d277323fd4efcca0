-- needs: actions/action_run stages/start_step
-- Starts a capture or a cancellation, whose id is the request's. The request follows it to its end.
create or replace function tekil.run_step(held tekil.action_request, step_kind text, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    refusal constant text := tekil.start_step(held.request_id, held.operation_id, step_kind, held.amount_minor, posted_by, null,
        held.lease_holder);
begin
    return case when refusal is null then row ('executing', null, '{}')::tekil.action_run
                else row ('stale', 'object_state', jsonb_build_object('refusal', refusal))::tekil.action_run end;
end
$$;
revoke all on function tekil.run_step from public;
