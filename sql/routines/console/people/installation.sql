-- needs: console/version
-- The oldest schema that a console may be built for, and the name of this database's cell.
create function console.installation() returns table (oldest_program int, cell text)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select (select max(v.oldest_program) from tekil.schema_version v), (select c.name from tekil.cell c)
$$;
revoke all on function console.installation() from public;
grant execute on function console.installation() to tekil_support, tekil_auditor, tekil_admin;
