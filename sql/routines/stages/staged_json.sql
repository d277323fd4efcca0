-- needs: stages/staged_text
-- tekil.staged_text as a value.
create or replace function tekil.staged_json(id uuid, with_method boolean default true) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select body from tekil.staged_text(id, with_method));
end
$$;
revoke all on function tekil.staged_json from public;
grant execute on function tekil.staged_json to tekil_engine;
