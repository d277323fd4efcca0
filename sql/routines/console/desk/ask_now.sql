-- needs: console/version people/begin_act people/end_act desk/ask_now people/caller
-- Has the provider asked at once how an Unknown payment ended.
create function console.ask_now(client_action_id uuid, id text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.ask_now', jsonb_build_array(id));
begin
    if answer is null then
        answer := tekil.ask_now(tekil.caller(), id);
        perform tekil.end_act(client_action_id, 'desk.ask_now', concat('payment ', id), answer,
            '{}');
    end if;
    return answer;
end
$$;
revoke all on function console.ask_now(uuid, text) from public;
grant execute on function console.ask_now(uuid, text) to tekil_operations;
