-- needs: console/version people/begin_act people/end_act desk/take people/caller
-- Takes a payment or a case to work on.
create function console.take(client_action_id uuid, kind text, id text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.take', jsonb_build_array(kind, id));
begin
    if answer is null then
        answer := tekil.take(tekil.caller(), kind, id);
        perform tekil.end_act(client_action_id, 'desk.take', concat(kind, ' ', id), answer,
            '{}');
    end if;
    return answer;
end
$$;
revoke all on function console.take(uuid, text, text) from public;
grant execute on function console.take(uuid, text, text) to tekil_operations;
