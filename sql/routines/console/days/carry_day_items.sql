-- needs: console/version people/begin_act people/end_act people/caller days/parse_day days/carry_day_items
-- Carries items of a day's checklist, with a note. Null carries every item that is not carried yet.
create function console.carry_day_items(client_action_id uuid, day text, items text[], note text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'day.carry', jsonb_build_array(day, items, note));
begin
    if answer is null then
        answer := tekil.carry_day_items(tekil.caller(), tekil.parse_day(day), items, note);
        perform tekil.end_act(client_action_id, 'day.carry', day, answer, answer -> 'facts');
    end if;
    return answer;
end
$$;
revoke all on function console.carry_day_items(uuid, text, text[], text) from public;
grant execute on function console.carry_day_items(uuid, text, text[], text) to tekil_operations;
