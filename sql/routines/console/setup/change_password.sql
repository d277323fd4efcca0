-- needs: console/version people/begin_act people/end_act people/caller people/set_password
-- Changes the caller's own password, given as a SCRAM verifier.
create function console.change_password(client_action_id uuid, verifier text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'operator.change_password', to_jsonb(verifier));
begin
    if answer is null then
        answer := tekil.answer(tekil.set_password((tekil.caller()).operator_id, verifier, false));
        perform tekil.end_act(client_action_id, 'operator.change_password', 'operator ' || session_user, answer, '{}');
    end if;
    return answer;
end
$$;
revoke all on function console.change_password(uuid, text) from public;
grant execute on function console.change_password(uuid, text) to tekil_support, tekil_auditor, tekil_admin;
