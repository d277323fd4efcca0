-- tekil.report_rule as the Markdown tables of docs/report-rules.md.
with line as (
    select kind, place / 10000 as grid, min(place) as place,
           '| State | ' || string_agg(report, ' | ' order by place) || E' |\n|' || repeat(' --- |', count(*)::int + 1) as head,
           '| ' || state || ' | ' || string_agg(coalesce('`' || case_kind || '`', 'apply to ' || applies_to, verdict), ' | ' order by place) || ' |' as cells
      from tekil.report_rule group by kind, place / 10000, state),
grid as (select kind, grid, min(head) || E'\n' || string_agg(cells, E'\n' order by place) || E'\n' as text from line group by kind, grid),
section as (select min(grid) as place, '### ' || kind || E'\n\n' || string_agg(text, E'\n' order by grid) as text from grid group by kind)
select string_agg(text, E'\n' order by place) from section
