-- needs: console/version people/begin_act people/end_act actions/decide_action
-- Approves, rejects or sends back another person's request, as it was seen: its version and effect hash say what.
create function console.decide_action(client_action_id uuid, request_id uuid, request_version int, effect_hash text,
    decision text, reason text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'action.decide', jsonb_build_array(request_id, request_version, effect_hash,
        decision, reason));
begin
    if answer is null then
        answer := tekil.decide_action(tekil.caller(), request_id, request_version, effect_hash, decision, reason);
        perform tekil.end_act(client_action_id, 'action.decide', 'request ' || request_id, answer,
            jsonb_build_object('decision', left(decision, 100)));
    end if;
    return answer;
end
$$;
revoke all on function console.decide_action(uuid, uuid, int, text, text, text) from public;
grant execute on function console.decide_action(uuid, uuid, int, text, text, text) to tekil_support, tekil_auditor, tekil_admin;
