-- needs: console/version days/day_export
-- The lines of a closed day's CSV file. See tekil.day_export.
create function console.day_export(of_day date, report text, with_totals boolean) returns setof text
    language sql stable security definer rows 1000
    set search_path = pg_catalog
as $$
    select * from tekil.day_export(of_day, report, with_totals)
$$;
revoke all on function console.day_export(date, text, boolean) from public;
grant execute on function console.day_export(date, text, boolean) to tekil_support, tekil_auditor, tekil_admin;
