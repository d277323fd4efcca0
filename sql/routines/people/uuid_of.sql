-- The UUID that a text is; null where it is none.
create or replace function tekil.uuid_of(words text) returns uuid
    language plpgsql immutable -- keeps its plan between calls, which bulk actions make by the thousand
    set search_path = pg_catalog
as $$
begin
    return case when words ~ '^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$' then words::uuid end;
end
$$;
revoke all on function tekil.uuid_of(text) from public;
grant execute on function tekil.uuid_of(text) to tekil_engine;
