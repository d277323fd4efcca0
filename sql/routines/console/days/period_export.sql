-- needs: console/version days/period_export
-- The lines of an export of closed days. See tekil.period_export.
create function console.period_export(first_day date, last_day date, report text, with_totals boolean) returns setof text
    language sql stable security definer rows 1000
    set search_path = pg_catalog
as $$
    select * from tekil.period_export(first_day, last_day, report, with_totals)
$$;
revoke all on function console.period_export from public;
grant execute on function console.period_export to tekil_support, tekil_auditor, tekil_admin;
