-- needs: secrets/secret_key_id
-- How setup lists show a stored secret: active, unreadable (its key is neither the published one nor a running engine's), or null.
create or replace function tekil.secret_status(secret bytea) returns text
    language sql stable strict
    set search_path = pg_catalog
as $$
    select case when tekil.sealed_for(secret) <> (select k.public_key from tekil.secrets_key k)
                 and not exists (select from tekil.engine_instance i
                                  where i.ended_at is null and i.heartbeat_at > statement_timestamp() - interval '10 seconds'
                                    and tekil.secret_key_id(secret) = any (i.secrets_keys))
                then 'unreadable' else 'active' end
$$;
revoke all on function tekil.secret_status(bytea) from public;
