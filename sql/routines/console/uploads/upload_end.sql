-- needs: console/version people/begin_act people/end_act uploads/upload_end people/caller
-- Says that all pieces were sent; the length and the SHA-256 are proved here.
create function console.upload_end(client_action_id uuid, upload_id uuid) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'upload.end', jsonb_build_array(upload_id));
begin
    if answer is null then
        answer := tekil.upload_end(tekil.caller(), upload_id);
        perform tekil.end_act(client_action_id, 'upload.end', upload_id::text, answer, '{}');
    end if;
    return answer;
end
$$;
revoke all on function console.upload_end(uuid, uuid) from public;
grant execute on function console.upload_end(uuid, uuid) to tekil_operations;
