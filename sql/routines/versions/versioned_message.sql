-- needs: versions/versioned_json
-- tekil.versioned_json for the data of a tekil.message_json. It runs at each send, so that no queue stores a customer id.
create or replace function tekil.versioned_message(merchant bigint, message text) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    head constant int := nullif(strpos(message, ',"data":'), 0) + 7;
begin
    return coalesce(left(message, head) || tekil.versioned_json(merchant, left(substr(message, head + 1), -1)) || '}', message);
end
$$;
revoke all on function tekil.versioned_message from public;
grant execute on function tekil.versioned_message to tekil_engine;
