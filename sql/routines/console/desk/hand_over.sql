-- needs: console/version people/begin_act people/end_act desk/hand_over people/caller
-- Hands what one has taken to somebody else on the desk; with a null login, gives it back.
create function console.hand_over(client_action_id uuid, kind text, id text, login text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.hand_over', jsonb_build_array(kind, id, login));
begin
    if answer is null then
        answer := tekil.hand_over(tekil.caller(), kind, id, login);
        perform tekil.end_act(client_action_id, 'desk.hand_over', concat(kind, ' ', id), answer,
            jsonb_build_object('to', left(login, 100)));
    end if;
    return answer;
end
$$;
revoke all on function console.hand_over(uuid, text, text, text) from public;
grant execute on function console.hand_over(uuid, text, text, text) to tekil_operations;
