-- needs: days/check_day_export days/trial_balance_rows days/journal_rows days/detailed_journal_rows
-- The lines of a closed day's CSV file: trial-balance, journal or detailed-journal. The console and tekild both write these, so
-- their files are identical. No cell starts with text that a user entered, so a spreadsheet finds no formula.
create or replace function tekil.day_export(of_day date, report text, with_totals boolean) returns setof text
    language plpgsql stable rows 1000
    set search_path = pg_catalog
    set jit = off
as $$
declare
    closed constant tekil.closed_day := tekil.check_day_export(of_day, report);
    dated constant text := to_char(of_day, 'YYYY-MM-DD') || ',' || closed.time_zone;
    one record;
    width int;
    lines bigint := 0;
    cells text;
begin
    for one in execute format('select * from tekil.%I($1)', replace(report, '-', '_') || '_rows') using of_day loop
        continue when one.record = 'total' and not with_totals;
        cells := array_to_string(one.cells, ',', '');
        if array_to_string(one.cells, '') ~ '[",\r\n]' then
            select string_agg(case when c.cell ~ '[",\r\n]' then '"' || replace(c.cell, '"', '""') || '"' else coalesce(c.cell, '') end, ','
                              order by c.place) into cells from unnest(one.cells) with ordinality c (cell, place);
        end if;
        if one.record = 'header' then
            width := cardinality(one.cells);
            return next 'record,date,time_zone,' || cells || ',rows';
        else
            lines := lines + (one.record = 'line')::int;
            return next concat(one.record, ',', dated, ',', cells, ',', one.row_count);
        end if;
    end loop;
    if with_totals then
        return next concat('end,', dated, repeat(',', width + 1), lines);
    end if;
end
$$;
revoke all on function tekil.day_export(date, text, boolean) from public;
