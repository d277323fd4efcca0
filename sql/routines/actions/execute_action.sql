-- needs: actions/lock_object actions/look_at_action actions/move_request actions/request_standing actions/run_reversal actions/run_resolution actions/run_limit actions/run_operator actions/run_settlement actions/run_match actions/run_write_off actions/run_closing actions/run_undoing actions/run_unmatching people/tell_key actions/run_refund_resolution bookings/run_booking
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
    posted_by text := 'request ' || execute_action.request_id;
begin
    select * into held from tekil.action_request r where r.request_id = execute_action.request_id for no key update;
    if held.state is distinct from 'approved' or held.lease_epoch <> execute_action.lease_epoch then
        return 'lost';
    end if;
    run.code := tekil.request_standing(held, held.deciders_needed);
    if run.code is not null then
        run.state := 'failed';
    else
        perform tekil.lock_object(held);
        look := tekil.look_at_action(held.kind, held.object_id, held.amount_minor, held.evidence);
        if look.code is not null or look.effect_hash <> held.effect_hash then
            run := row ('stale', coalesce(look.code, 'stale'), look.facts);
        else
            run := case held.kind when 'reverse_payment' then tekil.run_reversal(held, posted_by)
                                  when 'change_limit' then tekil.run_limit(held)
                                  when 'change_operator' then tekil.run_operator(held)
                                  when 'apply_settlement' then tekil.run_settlement(held)
                                  when 'force_match' then tekil.run_match(held, posted_by)
                                  when 'resolve_refunded' then tekil.run_refund_resolution(held, posted_by)
                                  when 'resolve_not_refunded' then tekil.run_refund_resolution(held, posted_by)
                                  when 'book_difference' then tekil.run_booking(held, posted_by)
                                  when 'write_off' then tekil.run_write_off(held, posted_by)
                                  when 'return_charge' then tekil.run_closing(held)
                                  when 'close_case' then tekil.run_closing(held)
                                  when 'undo_arrival' then tekil.run_undoing(held)
                                  when 'undo_match' then tekil.run_unmatching(held)
                                  else tekil.run_resolution(held, posted_by) end;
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
