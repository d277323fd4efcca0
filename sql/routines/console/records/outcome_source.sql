-- needs: console/version records/outcome_source
-- Who decided an operation's outcome: provider, settlement, operator or engine.
create function console.outcome_source(id uuid) returns text
    language sql stable security definer cost 1000
    set search_path = pg_catalog
as $$
    select tekil.outcome_source(id)
$$;
revoke all on function console.outcome_source(uuid) from public;
grant execute on function console.outcome_source(uuid) to tekil_support, tekil_auditor, tekil_admin;
