-- needs: days/check_day_export days/trial_balance_rows days/journal_rows days/detailed_journal_rows
-- The lines and totals of tekil.day_export, each as a JSON object. Amounts are decimal strings.
create or replace function tekil.day_export_json(of_day date, report text, with_totals boolean) returns setof text
    language plpgsql stable rows 1000
    set search_path = pg_catalog
    set jit = off
as $$
declare
    closed constant tekil.closed_day := tekil.check_day_export(of_day, report);
    one record;
    names text[];
begin
    for one in execute format('select * from tekil.%I($1)', replace(report, '-', '_') || '_rows') using of_day loop
        if one.record = 'header' then
            names := array['record', 'date', 'time_zone'] || one.cells || array['rows'];
        elsif one.record = 'line' or with_totals then
            return next json_strip_nulls(json_object(names,
                array[one.record, to_char(of_day, 'YYYY-MM-DD'), closed.time_zone] || one.cells || one.row_count::text))::text;
        end if;
    end loop;
end
$$;
revoke all on function tekil.day_export_json(date, text, boolean) from public;
