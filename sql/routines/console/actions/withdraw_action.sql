-- needs: console/version people/begin_act people/end_act actions/withdraw_action
-- Takes one's own request back before it is decided.
create function console.withdraw_action(client_action_id uuid, request_id uuid) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'action.withdraw', jsonb_build_array(request_id));
begin
    if answer is null then
        answer := tekil.withdraw_action(tekil.caller(), request_id);
        perform tekil.end_act(client_action_id, 'action.withdraw', 'request ' || request_id, answer,
            '{}');
    end if;
    return answer;
end
$$;
revoke all on function console.withdraw_action(uuid, uuid) from public;
grant execute on function console.withdraw_action(uuid, uuid) to tekil_support, tekil_auditor, tekil_admin;
