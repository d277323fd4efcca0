-- needs: console/version metadata/without_metadata
-- For the views that show a response to callers who may not read customer data.
create function console.without_metadata(body text) returns text
    language sql immutable strict security definer
    set search_path = pg_catalog
    return tekil.without_metadata(body);
revoke all on function console.without_metadata from public;
grant execute on function console.without_metadata to tekil_support, tekil_auditor, tekil_admin;
