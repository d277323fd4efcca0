-- needs: console/version people/begin_act people/end_act desk/answer_alarm people/caller
-- Silences an alarm for some minutes, at most eight hours, with a reason.
create function console.shelve(client_action_id uuid, kind text, subject text, minutes int, reason text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'alarm.shelve', jsonb_build_array(kind, subject, minutes, reason));
begin
    if answer is null then
        answer := tekil.answer_alarm(tekil.caller(), kind, subject, minutes, reason, true);
        perform tekil.end_act(client_action_id, 'alarm.shelve', concat(kind, ' ', subject), answer,
            jsonb_build_object('minutes', minutes));
    end if;
    return answer;
end
$$;
revoke all on function console.shelve(uuid, text, text, int, text) from public;
grant execute on function console.shelve(uuid, text, text, int, text) to tekil_operations;
