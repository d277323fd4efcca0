-- needs: secrets/stored_secret
-- Up to `most` values that the holder of these keys should encrypt with the first of them: those under its other keys, and
-- those in clear text. While it cannot read a needed secret, its key is probably the wrong one, so clear text is left alone.
create or replace function tekil.outdated_secrets(key_ids text[], most int) returns table (operation_id uuid, value bytea)
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    select s.operation_id, s.value from tekil.stored_secret s
     where s.key_id = any (key_ids[2:])
        or s.key_id is null and not exists (select from tekil.stored_secret o
                                             where o.kind in ('provider', 'webhook', 'channel') and o.is_needed and o.key_id <> all (key_ids))
     limit most
$$;
revoke all on function tekil.outdated_secrets(text[], int) from public;
grant execute on function tekil.outdated_secrets(text[], int) to tekil_engine;
