-- The seconds from the database's creation to a moment. Every backup has the same start, so unlike a sequence, this never goes back.
create or replace function tekil.database_age(moment timestamptz) returns numeric
    language sql stable
    set search_path = pg_catalog
as $$
    select abs(extract(epoch from moment - min(v.applied_at))) from tekil.schema_version v
$$;
revoke all on function tekil.database_age(timestamptz) from public;
grant execute on function tekil.database_age(timestamptz) to tekil_engine;
