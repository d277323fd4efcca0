-- needs: actions/lock_object actions/look_at_action actions/move_request actions/request_standing actions/action_run
-- Executes an approved request: its effect and its state are one transaction, so that it happens once or not at all. What
-- was approved is what is posted, or nothing is. Returns the state; lost: another engine has it; later: not now.
create or replace function tekil.execute_action(request_id uuid, lease_epoch bigint, instance uuid) returns text
    language plpgsql security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.action_request;
    look tekil.action_look;
    run tekil.action_run;
    execution text;
    posted_by text := 'request ' || execute_action.request_id;
begin
    select * into held from tekil.action_request r where r.request_id = execute_action.request_id for no key update;
    if held.state is distinct from 'approved' or held.lease_epoch <> execute_action.lease_epoch then
        return 'lost';
    end if;
    execution := (tekil.action_handler(held.kind)).execution;
    run.code := case when execution is null then 'no_such_kind' else tekil.request_standing(held, held.deciders_needed) end;
    if run.code is not null then
        run.state := 'failed';
    else
        perform tekil.lock_object(held);
        look := tekil.look_at_action(held.kind, held.object_id, held.amount_minor, held.evidence);
        if look.code is not null or look.effect_hash <> held.effect_hash then
            run := row ('stale', coalesce(look.code, 'stale'), look.facts);
        else
            execute format('select r.* from (select $1, $2) a (held, posted_by), tekil.%s r', execution) into run using held, posted_by;
        end if;
    end if;
    if run.state is null then
        update tekil.action_request r
           set locked_until = clock_timestamp() + interval '2 seconds', code = run.code, lease_holder = null
         where r.request_id = held.request_id;
        return 'later';
    end if;
    perform tekil.move_request(held.request_id, run.state, 'engine', run.code, run.facts);
    perform tekil.write_audit('engine', null, 'engine ' || instance, 'action.' || run.state, 'request ' || held.request_id, null,
        jsonb_strip_nulls(jsonb_build_object('kind', held.kind, 'object', held.object_id, 'code', run.code)));
    return run.state;
end
$$;
revoke all on function tekil.execute_action(uuid, bigint, uuid) from public;
grant execute on function tekil.execute_action(uuid, bigint, uuid) to tekil_engine;
