-- needs: console/version people/begin_act people/end_act desk/note people/caller
-- Writes a note to a payment, a withdrawal, a case, a request or the handover.
create function console.note(client_action_id uuid, kind text, id text, note text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.note', jsonb_build_array(kind, id, note.note));
begin
    if answer is null then
        answer := tekil.note(tekil.caller(), kind, id, note.note);
        perform tekil.end_act(client_action_id, 'desk.note', concat(kind, ' ', id), answer,
            '{}');
    end if;
    return answer;
end
$$;
revoke all on function console.note(uuid, text, text, text) from public;
grant execute on function console.note(uuid, text, text, text) to tekil_operations;
