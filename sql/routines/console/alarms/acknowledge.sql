-- needs: console/version people/begin_act people/end_act desk/answer_alarm people/caller
-- Says that an alarm is known.
create function console.acknowledge(client_action_id uuid, kind text, subject text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'alarm.acknowledge', jsonb_build_array(kind, subject));
begin
    if answer is null then
        answer := tekil.answer_alarm(tekil.caller(), kind, subject, null, null, false);
        perform tekil.end_act(client_action_id, 'alarm.acknowledge', concat(kind, ' ', subject), answer,
            '{}');
    end if;
    return answer;
end
$$;
revoke all on function console.acknowledge(uuid, text, text) from public;
grant execute on function console.acknowledge(uuid, text, text) to tekil_operations;
