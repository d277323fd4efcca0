-- The lines of a closed day's CSV file.
select line from console.day_export(:day::date, :report, :with_totals::boolean) line
