-- needs: console/version people/begin_act people/end_act uploads/upload_begin people/caller
-- Announces a settlement file; its bytes follow by console.upload_chunk.
create function console.upload_begin(client_action_id uuid, name text, size_bytes bigint, sha256 text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'upload.begin', jsonb_build_array(name, size_bytes, sha256));
begin
    if answer is null then
        answer := tekil.upload_begin(tekil.caller(), name, size_bytes, sha256);
        perform tekil.end_act(client_action_id, 'upload.begin', name, answer, jsonb_build_object('sha256', sha256, 'bytes', size_bytes, 'uploadId', answer -> 'facts' -> 'uploadId'));
    end if;
    return answer;
end
$$;
revoke all on function console.upload_begin(uuid, text, bigint, text) from public;
grant execute on function console.upload_begin(uuid, text, bigint, text) to tekil_operations;
