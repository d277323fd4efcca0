-- A chart maps each pair of entry kind and account code to an account of the user's own books. One account code, such
-- as a shop's 2200, so becomes sales, refunds and fees. It is a CSV file, which these routines read for both the
-- console and tekild. See docs/day-close.md.

-- Reads a chart file into an object with a member for each "KIND CODE". Raises an error that names the faulty line.
create or replace function tekil.read_chart(file bytea) returns jsonb
    language plpgsql stable strict
    set search_path = pg_catalog
as $$
declare
    lines constant text[] := tekil.chart_lines(file);
    separator constant text := case when lines[1] like '%;%' then ';' else ',' end;
    chart jsonb := '{}';
    accounts jsonb := '{}';
    cells text[];
    account jsonb;
    problem text;
begin
    if tekil.csv_fields(lines[1], separator) is distinct from '{kind,account_code,account,name,type}' then
        raise exception 'the chart must begin with the line kind,account_code,account,name,type'
              using errcode = '22023';
    end if;
    for number in 2 .. cardinality(lines) loop
        continue when lines[number] ~ '^[\s,;]*$';
        cells := tekil.csv_fields(lines[number], separator);
        account := jsonb_build_object('account', cells[3], 'name', cells[4], 'type', cells[5],
                                      'label', tekil.hledger_name(cells[3], cells[4]));
        problem := coalesce(tekil.chart_row_problem(cells), case
            when chart ? (cells[1] || ' ' || cells[2]) then 'an earlier line has the same kind and account code'
            when accounts -> cells[3] <> account then 'an earlier line gives this account another name or type' end);
        if problem is not null then
            raise exception 'line % of the chart: %', number, problem using errcode = '22023';
        end if;
        chart := chart || jsonb_build_object(cells[1] || ' ' || cells[2], account);
        accounts := accounts || jsonb_build_object(cells[3], account);
    end loop;
    return chart;
end
$$;

-- The lines of a chart file, without a byte order mark.
create or replace function tekil.chart_lines(file bytea) returns text[]
    language plpgsql stable strict
    set search_path = pg_catalog
as $$
begin
    if length(file) > 65536 then
        raise exception 'a chart has at most 65,536 bytes' using errcode = '22023';
    end if;
    return regexp_split_to_array(ltrim(convert_from(file, 'UTF8'), u&'\FEFF'), '\r?\n');
exception when character_not_in_repertoire then
    raise exception 'the chart is not UTF-8 text' using errcode = '22023';
end
$$;

-- The trimmed fields of one line of CSV, or null if its quotes do not match.
create or replace function tekil.csv_fields(line text, separator text) returns text[]
    language sql immutable strict
    set search_path = pg_catalog
as $$
    select array(select btrim(replace(regexp_replace(m.parts[1], '^"|"$', '', 'g'), '""', '"'))
                   from regexp_matches(line || separator, f.field, 'g') with ordinality m (parts, place)
                  order by m.place)
      from format('("(?:[^"]|"")*"|[^"%1$s]*)%1$s', separator) f (field)
     where line || separator ~ ('^(?:' || f.field || ')+$')
$$;

-- What is wrong with the fields of a chart's line, or null.
create or replace function tekil.chart_row_problem(cells text[]) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case
        when cardinality(cells) is distinct from 5 then 'it needs five fields, and quotes in pairs'
        when cells[1] <> '*' and not tekil.figures_of_kinds() ? cells[1]
            then 'no kind of posting is named "' || left(cells[1], 40) || '"'
        when not exists (select from tekil.account_class c
                          where cells[2] = c.code or c.purpose = 'clearing' and cells[2] ~ ('^' || c.code || '-\d+$'))
            then 'Tekil has no account code "' || left(cells[2], 40) || '"'
        when cells[3] !~ '^[A-Za-z0-9][A-Za-z0-9._:/-]{0,39}$'
            then 'an account has 1 to 40 letters, digits and the signs ._:/-, and begins with a letter or a digit'
        when length(cells[4]) > 100 or cells[4] ~ '[[:cntrl:]]'
            then 'a name has at most 100 characters, and no control characters'
        when cells[5] not in ('asset', 'liability', 'equity', 'revenue', 'expense')
            then 'the type must be asset, liability, equity, revenue or expense' end
$$;

-- The chart's account for an entry, or null. A line with the kind goes before one with *, and then a provider's own
-- code before the code of all clearing accounts. An opening balance has no kind.
create or replace function tekil.chart_account(chart jsonb, posting_kind text, code text, is_credit boolean)
    returns jsonb
    language sql immutable parallel safe
    return coalesce(chart -> (tekil.entry_kind(posting_kind, code = '2200', is_credit) || ' ' || code),
                    chart -> (posting_kind || ' ' || nullif(left(code, 4), code)),
                    chart -> ('* ' || code), chart -> ('* ' || left(code, 4)));

-- Raises an error unless the chart has an account for everything in an export.
create or replace function tekil.check_chart(export tekil.export_request) returns void
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    missing text;
begin
    select string_agg(m.pair, '; ' order by m.pair collate "C") into missing
      from (select distinct concat(coalesce(tekil.entry_kind(u.kind, u.account_code = '2200', u.is_credit), '*'), ',',
                                   u.account_code)
              from (select p.kind, p.account_code, p.is_credit from tekil.day_posting p
                     where p.day between export.first_day and export.last_day
                    union
                    select null, b.account_code, null from tekil.day_balance b
                     where export.report = 'hledger' and b.day = export.first_day and b.opening_minor <> 0) u
             where tekil.chart_account(export.chart, u.kind, u.account_code, u.is_credit) is null) m (pair);
    if missing is not null then
        raise exception 'the chart has no line for these kinds and account codes: %', missing using errcode = '22023';
    end if;
end
$$;

-- The lines of a chart to start from. It keeps Tekil's account codes, and divides 2200 by the figures of the period
-- report. Payouts and debts go to the account of their other entry, where the two cancel.
create or replace function tekil.default_chart() returns setof text
    language sql stable rows 50
    set search_path = pg_catalog
as $$
    with own (figure, code, name) as (values
        ('sales', '4000', 'Sales'), ('refunds', '4100', 'Refunds'), ('disputes', '4200', 'Disputes'),
        ('fees', '6000', null), ('adjustments', '6100', null), ('conversions', '6200', null),
        ('payouts', '3100', null), ('debts', '1400', null)),
    mapped (kind, account_code, account, name) as (
        select k.key, '2200', o.code, coalesce(o.name, c.name)
          from jsonb_each_text(tekil.figures_of_kinds()) k join own o on o.figure = k.value
          left join tekil.account_class c on c.code = o.code
        union all
        select '*', c.code, c.code, c.name from tekil.account_class c
        union all
        select '*', n.code, n.code, left(c.name || ' ' || v.name, 100)
          from tekil.account_class c, tekil.provider v, concat(c.code, '-', v.provider_id) n (code)
         where c.purpose = 'clearing')
    select 'kind,account_code,account,name,type'
    union all
    (select array_to_string(tekil.csv_cells(array[m.kind, m.account_code, m.account, m.name,
                case left(m.account, 1) when '1' then 'asset' when '2' then 'liability' when '3' then 'equity'
                                        when '4' then 'revenue' else 'expense' end], false), ',')
       from mapped m order by m.account_code collate "C", m.kind = '*', m.account collate "C", m.kind collate "C")
$$;
