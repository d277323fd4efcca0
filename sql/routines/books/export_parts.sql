-- An export of closed days is made in parts of about 20,000 entries, so its first lines arrive at once and its size
-- does not matter. The console and tekild both write these lines, so their files are identical.

-- The lines of an export. It has no SET clause, so that a statement inlines it and returns each part as it is made.
create or replace function tekil.export_text(export tekil.export_request) returns setof text
    language sql stable rows 1000
as $$
    select l from tekil.export_parts(export) p, tekil.export_lines(export, p.day, p.since, p.until) l
$$;

-- The same lines and totals, each as a JSON object. Amounts are decimal strings.
create or replace function tekil.export_json(export tekil.export_request) returns setof text
    language sql stable rows 1000
as $$
    select l from tekil.export_parts(export) p, tekil.export_objects(export, p.day, p.since, p.until) l
$$;

-- What to export. With is_summed, the days are one period. `chart` is null, or a result of tekil.read_chart.
create type tekil.export_request as (
    first_day date, last_day date, report text, with_totals boolean, is_summed boolean, chart jsonb);

-- An export's request. The period report is always summed.
create or replace function tekil.export_of(first_day date, last_day date, report text,
    with_totals boolean default true, is_summed boolean default false, chart jsonb default null)
    returns tekil.export_request
    language sql immutable parallel safe
    return tekil.export_request(first_day => first_day, last_day => last_day, report => report, chart => chart,
                                with_totals => with_totals, is_summed => is_summed or report = 'period');

-- The lines of an export of each of these days, with Tekil's account codes.
create or replace function tekil.period_export(first_day date, last_day date, report text, with_totals boolean)
    returns setof text
    language sql stable rows 1000
as $$
    select * from tekil.export_text(tekil.export_of(first_day, last_day, report, with_totals))
$$;

-- The lines of one closed day's export.
create or replace function tekil.day_export(of_day date, report text, with_totals boolean) returns setof text
    language sql stable rows 1000
as $$
    select * from tekil.period_export(of_day, of_day, report, with_totals)
$$;

-- The JSON objects of one closed day's export.
create or replace function tekil.day_export_json(of_day date, report text, with_totals boolean) returns setof text
    language sql stable rows 1000
as $$
    select * from tekil.export_json(tekil.export_of(of_day, of_day, report, with_totals))
$$;

-- The parts of an export, in order. Only the reports that list entries divide a day. A summed export is one part,
-- which has its last day.
create or replace function tekil.export_parts(export tekil.export_request, most int default 20000)
    returns table (day date, since timestamptz, until timestamptz)
    language plpgsql stable rows 10
    set search_path = pg_catalog
as $$
declare
    closed tekil.closed_day;
    horizon timestamptz; -- the index would otherwise list the pages of the whole day for each part
begin
    perform tekil.check_export(export);
    if export.is_summed then
        return query select export.last_day, tekil.day_begins(export.first_day), tekil.day_begins(export.last_day + 1);
        return;
    end if;
    for closed in
        select * from tekil.closed_day d where d.day between export.first_day and export.last_day order by d.day
    loop
        day := closed.day;
        until := closed.starts_at;
        horizon := null;
        loop
            since := until;
            until := case when export.report in ('detailed-journal', 'hledger')
                          then tekil.slice_end(since, least(closed.ends_at, horizon), most) else closed.ends_at end;
            horizon := until + 4 * (until - since) + interval '1 minute';
            return next;
            exit when until >= closed.ends_at;
        end loop;
    end loop;
end
$$;

-- The text of one part. The detailed journal's references follow the column `rows`, so that the earlier columns keep
-- their places.
create or replace function tekil.export_lines(export tekil.export_request, of_day date, since timestamptz,
    until timestamptz) returns setof text
    language plpgsql stable rows 1000
    set search_path = pg_catalog
as $$
declare
    closed constant tekil.closed_day := tekil.check_day_export(of_day, export.report);
    is_first constant boolean := export.is_summed or of_day = export.first_day and since = closed.starts_at;
    dated constant text := to_char(of_day, 'YYYY-MM-DD') || ',' || closed.time_zone;
    one record;
    width int;
    fixed int; -- the cells before `rows`
    cells text[];
begin
    if export.report = 'hledger' then
        return query select * from tekil.hledger_lines(export, of_day, since, until);
        return;
    end if;
    for one in select * from tekil.export_rows(export, closed, since, until) loop
        cells := one.cells;
        if one.record = 'header' then
            width := cardinality(cells);
            fixed := coalesce(array_position(cells, 'source_date') - 1, width);
            if is_first then
                return next 'record,date,time_zone,'
                            || array_to_string(cells[:fixed] || array['rows'] || cells[fixed + 1:], ',');
            end if;
        elsif one.record = 'line' or export.with_totals then
            if array_to_string(cells, e'\x01') ~ '[",;\t\r\n]|\x01\s*[-=+@]' then
                cells := tekil.csv_cells(cells, has_signs => export.report = 'period');
            end if;
            return next concat(one.record, ',', dated, ',',
                               array_to_string(cells[:fixed] || one.row_count::text || cells[fixed + 1:], ',', ''));
        end if;
    end loop;
    if export.with_totals and of_day = export.last_day and until = closed.ends_at then
        return next concat('end,', dated, repeat(',', fixed + 1), tekil.export_size(export),
                           repeat(',', width - fixed));
    end if;
end
$$;

-- Puts an apostrophe where a spreadsheet would read a formula in a cell of a comma-separated file. One that splits at
-- semicolons ignores the cell's quotes, so that also applies after those, tabs and line breaks.
-- withoutFormula() is the same rule for the console's lists, and ListExportTest holds the two equal.
create or replace function tekil.without_formula(cell text) returns text
    language sql immutable parallel safe
    return regexp_replace(regexp_replace(cell, '((?:^|[;\t\r\n])[\s\u00a0"]*)(?=[-=+@])', '\1''', 'g'),
                          '^(?=[\t\r])', '''');

-- Quotes cells for CSV. They may be users' text. With has_signs, a negative number stays a number.
create or replace function tekil.csv_cells(cells text[], has_signs boolean) returns text[]
    language sql immutable parallel safe
as $$
    select array(
        select case when has_signs and c.cell ~ '^-[0-9]+(\.[0-9]+)?$' then c.cell
                    when t.cell ~ '[",;\t\r\n]' then '"' || replace(t.cell, '"', repeat('"', 2)) || '"'
                    else t.cell end
          from unnest(cells) with ordinality c (cell, place), tekil.without_formula(c.cell) t (cell)
         order by c.place)
$$;

-- One part's rows as JSON objects.
create or replace function tekil.export_objects(export tekil.export_request, of_day date, since timestamptz,
    until timestamptz) returns setof text
    language plpgsql stable rows 1000
    set search_path = pg_catalog
    set jit = off
as $$
declare
    closed constant tekil.closed_day := tekil.check_day_export(of_day, export.report);
    dated constant text[] := array[to_char(of_day, 'YYYY-MM-DD'), closed.time_zone];
    one record;
    names text[];
begin
    for one in select * from tekil.export_rows(export, closed, since, until) loop
        if one.record = 'header' then
            names := array['record', 'date', 'time_zone'] || one.cells || array['rows'];
        elsif one.record = 'line' or export.with_totals then
            return next json_strip_nulls(json_object(names, one.record || dated || one.cells || one.row_count::text));
        end if;
    end loop;
end
$$;

-- One part's header and lines. A day's last part also has its totals.
create or replace function tekil.export_rows(export tekil.export_request, closed tekil.closed_day, since timestamptz,
    until timestamptz) returns table (record text, cells text[], row_count bigint)
    language sql stable rows 1000
as $$
    select * from tekil.trial_balance_rows(case when export.is_summed then export.first_day else closed.day end,
                                           closed.day)
     where export.report = 'trial-balance'
    union all
    select * from tekil.journal_rows(case when export.is_summed then export.first_day else closed.day end, closed.day,
                                     export.chart)
     where export.report = 'journal'
    union all
    select * from tekil.detailed_rows(closed, since, until, export.chart) where export.report = 'detailed-journal'
    union all
    select * from tekil.period_rows(export.first_day, closed.day) where export.report = 'period'
$$;

-- The number of an export's lines, by the figures stored at the close. For hledger it is that of its entries.
-- Null unless all of its days are closed.
create or replace function tekil.export_size(export tekil.export_request) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select sum(case when export.report in ('detailed-journal', 'hledger') then
                        (select coalesce(sum(p.entries), 0) from tekil.day_posting p where p.day = d.day)
                        + case export.report when 'hledger' then 0 else tekil.batched_fee_rows(d, null) end
                    when d.day = export.last_day or not export.is_summed then (
                        select count(*) from tekil.export_rows(export, d, d.starts_at, d.ends_at) r
                         where r.record = 'line') end)::bigint
      from tekil.closed_day d where d.day between export.first_day and export.last_day
    having count(*) = export.last_day - export.first_day + 1
$$;

-- How many more rows than entries a closed day's detailed journal has, in one currency or in all. A day's fees are
-- posted between its start and its close.
create or replace function tekil.batched_fee_rows(closed tekil.closed_day, of_currency text) returns bigint
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(sum(2 * (b.fees - 1)), 0)::bigint from tekil.fee_batch b
     cross join lateral (select * from tekil.ledger_entry x
                          where x.transaction_id = b.transaction_id and x.line = 1 offset 0) e
     where b.noted_at between closed.starts_at - interval '1 day' and closed.closed_at + interval '1 day'
       and e.posted_at >= closed.starts_at and e.posted_at < closed.ends_at
       and e.currency = coalesce(of_currency, e.currency)
$$;

-- Raises an error that says why there is no such export.
create or replace function tekil.check_export(export tekil.export_request) returns void
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    perform tekil.check_day_export(export.first_day, export.report),
            tekil.check_day_export(export.last_day, export.report);
    if export.last_day - export.first_day not between 0 and 365 then
        raise exception 'an export covers 1 to 366 days, from the first to the last' using errcode = '22023';
    elsif export.is_summed and export.report = 'detailed-journal' then
        raise exception 'the detailed journal cannot be summed; export the journal instead' using errcode = '22023';
    elsif export.chart is not null and export.report in ('trial-balance', 'period') then
        raise exception 'a chart applies only to journal, detailed-journal and hledger' using errcode = '22023';
    end if;
    perform tekil.check_chart(export) where export.chart is not null;
end
$$;

-- Returns the closed day of an export, or raises an error that says why there is no such export.
create or replace function tekil.check_day_export(of_day date, report text) returns tekil.closed_day
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    closed constant tekil.closed_day := (select d from tekil.closed_day d where d.day = of_day);
begin
    if closed.day is null then
        raise exception 'day % is not closed', to_char(of_day, 'YYYY-MM-DD') using errcode = '22023';
    elsif (report in ('trial-balance', 'journal', 'detailed-journal', 'hledger', 'period')) is not true then
        raise exception 'no export is named "%"', report using errcode = '22023';
    end if;
    return closed;
end
$$;
