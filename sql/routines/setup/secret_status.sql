-- needs: setup/sealed_for
-- How setup lists show a stored secret: active, unreadable (it was encrypted for another key), or null.
create or replace function tekil.secret_status(secret bytea) returns text
    language sql stable strict
    set search_path = pg_catalog
as $$
    select case when tekil.sealed_for(secret) <> (select k.public_key from tekil.secrets_key k) then 'unreadable' else 'active' end
$$;
revoke all on function tekil.secret_status(bytea) from public;
