-- needs: days/period_export
-- The lines of one closed day's export. See tekil.period_export.
create or replace function tekil.day_export(of_day date, report text, with_totals boolean) returns setof text
    language sql stable rows 1000
    set search_path = pg_catalog
as $$
    select * from tekil.period_export(of_day, of_day, report, with_totals)
$$;
revoke all on function tekil.day_export from public;
