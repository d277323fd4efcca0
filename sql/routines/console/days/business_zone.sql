-- needs: console/version
-- The time zone of the ledger's open days. Day close, Reports and Insights all count days in it.
create function console.business_zone() returns text
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select c.time_zone from tekil.ledger_calendar c where c.only_row
$$;
revoke all on function console.business_zone() from public;
grant execute on function console.business_zone() to tekil_support, tekil_auditor, tekil_admin;
