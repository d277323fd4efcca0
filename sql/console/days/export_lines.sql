-- The lines of an export of closed days.
select line from console.period_export(:first_day::date, :last_day::date, :report, :with_totals::boolean) line
