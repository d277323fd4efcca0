-- The UUID that a text is; null where it is none.
create or replace function tekil.uuid_of(words text) returns uuid
    language sql immutable
    set search_path = pg_catalog
as $$
    select case when words ~ '^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$' then words::uuid end
$$;
revoke all on function tekil.uuid_of(text) from public;
grant execute on function tekil.uuid_of(text) to tekil_engine;
