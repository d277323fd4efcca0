-- needs: console/version people/begin_act people/end_act uploads/upload_drop people/caller
-- Lets go of an upload that nothing was imported from.
create function console.upload_drop(client_action_id uuid, upload_id uuid) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'upload.drop', jsonb_build_array(upload_id));
begin
    if answer is null then
        answer := tekil.upload_drop(tekil.caller(), upload_id);
        perform tekil.end_act(client_action_id, 'upload.drop', upload_id::text, answer, '{}');
    end if;
    return answer;
end
$$;
revoke all on function console.upload_drop(uuid, uuid) from public;
grant execute on function console.upload_drop(uuid, uuid) to tekil_operations;
