-- needs: days/check_day_export days/trial_balance_rows days/journal_rows days/detailed_journal_rows days/hledger_lines
-- The lines of an export of closed days. The console and tekild both write these, so their files are identical.
-- The detailed journal's references follow the column `rows`, so that the earlier columns keep their places. They are users' text, and
-- get an apostrophe where a spreadsheet would read a formula.
create or replace function tekil.period_export(first_day date, last_day date, report text, with_totals boolean) returns setof text
    language plpgsql stable rows 1000
    set search_path = pg_catalog
as $$
declare
    closed tekil.closed_day := tekil.check_day_export(first_day, report);
    dated text;
    one record;
    width int;
    fixed int; -- the cells before `rows`
    lines bigint := 0;
    cells text[];
begin
    perform tekil.check_day_export(last_day, report);
    if last_day - first_day not between 0 and 365 then
        raise exception 'an export covers 1 to 366 days, from the first to the last' using errcode = '22023';
    end if;
    for closed in select * from tekil.closed_day d where d.day between first_day and last_day order by d.day loop
        if report = 'hledger' then
            return query select * from tekil.hledger_lines(closed, closed.day = first_day);
            continue;
        end if;
        dated := to_char(closed.day, 'YYYY-MM-DD') || ',' || closed.time_zone;
        for one in execute format('select * from tekil.%I($1)', replace(report, '-', '_') || '_rows') using closed.day loop
            continue when one.record = 'total' and not with_totals or one.record = 'header' and closed.day > first_day;
            cells := one.cells;
            if one.record = 'header' then
                width := cardinality(cells);
                fixed := coalesce(array_position(cells, 'source_date') - 1, width);
                return next 'record,date,time_zone,' || array_to_string(cells[:fixed] || array['rows'] || cells[fixed + 1:], ',');
                continue;
            elsif array_to_string(cells, e'\x01') ~ '[",;\t\r\n]|\x01\s*[-=+@]' then
                cells := array(select case when t.cell ~ '[",;\t\r\n]' then '"' || replace(t.cell, '"', repeat('"', 2)) || '"' else t.cell end
                                 from unnest(cells) with ordinality c (cell, place), regexp_replace(c.cell, '^(?=\s*[-=+@])', '''') t (cell) order by c.place);
            end if;
            lines := lines + (one.record = 'line')::int;
            return next concat(one.record, ',', dated, ',', array_to_string(cells[:fixed] || one.row_count::text || cells[fixed + 1:], ',', ''));
        end loop;
    end loop;
    if with_totals and report <> 'hledger' then
        return next concat('end,', dated, repeat(',', fixed + 1), lines, repeat(',', width - fixed));
    end if;
end
$$;
revoke all on function tekil.period_export from public;
