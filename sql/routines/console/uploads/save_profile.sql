-- needs: console/version people/begin_act people/end_act uploads/save_profile people/caller
-- Keeps the next version of how a source writes its files; `version` is the one that was changed, null for a new one.
create function console.save_profile(client_action_id uuid, name text, content text, version int) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'profile.save', jsonb_build_array(name, content, version));
begin
    if answer is null then
        answer := tekil.save_profile(tekil.caller(), name, content, version);
        perform tekil.end_act(client_action_id, 'profile.save', name, answer, jsonb_build_object('version', answer -> 'facts' -> 'version'));
    end if;
    return answer;
end
$$;
revoke all on function console.save_profile(uuid, text, text, int) from public;
grant execute on function console.save_profile(uuid, text, text, int) to tekil_operations, tekil_admin;
