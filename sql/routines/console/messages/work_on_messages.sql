-- needs: console/version people/begin_act people/end_act people/caller desk/work_on_messages
-- One action on up to 5,000 ids of console.message: 'retry', or 'discard', which needs a reason and takes only parked messages.
-- The facts count the messages that were changed (done) and those that were gone, busy or in another state (skipped).
create function console.work_on_messages(client_action_id uuid, act text, ids text[], reason text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.messages', jsonb_build_array(act, ids, reason));
begin
    if answer is null then
        answer := tekil.work_on_messages(tekil.caller(), client_action_id, act, ids, reason);
        perform tekil.end_act(client_action_id, 'desk.messages', 'messages', answer,
            (answer -> 'facts') || jsonb_build_object('act', left(act, 20)));
    end if;
    return answer;
end
$$;
revoke all on function console.work_on_messages(uuid, text, text[], text) from public;
grant execute on function console.work_on_messages(uuid, text, text[], text) to tekil_operations;
