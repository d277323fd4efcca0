-- needs: console/version uploads/upload_chunk people/caller
-- One piece of a file that was announced, by its number from 0. It may be sent again and changes nothing then, so it needs no id.
create function console.upload_chunk(upload_id uuid, number int, content bytea) returns jsonb
    language sql security definer
    set search_path = pg_catalog
as $$
    select tekil.upload_chunk(tekil.caller(), upload_id, number, content)
$$;
revoke all on function console.upload_chunk(uuid, int, bytea) from public;
grant execute on function console.upload_chunk(uuid, int, bytea) to tekil_operations;
