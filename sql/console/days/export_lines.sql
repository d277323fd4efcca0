-- The lines of an export of closed days, part by part.
select line
  from (select :first_day::date, :last_day::date, :report::text, :is_summed::boolean, decode(:chart::text, 'hex'))
       e (first_day, last_day, report, is_summed, chart),
       console.export_parts(e.first_day, e.last_day, e.report, e.is_summed, e.chart) p,
       console.export_lines(e.first_day, e.last_day, e.report, e.is_summed, e.chart, :with_totals::boolean, p.day,
                            p.since, p.until) line
