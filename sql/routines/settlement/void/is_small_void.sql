-- Whether a file's void is quick enough to be previewed by a dry run, within the console's statement timeout.
create or replace function tekil.is_small_void(file tekil.settlement_file) returns boolean
    language sql immutable
    set search_path = pg_catalog
as $$
    select (file).inserted_count <= 1000
$$;
revoke all on function tekil.is_small_void from public;
