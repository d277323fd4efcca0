-- The number of data rows in a closed day's CSV file.
select case p.report when 'detailed-journal' then d.entries else (select count(*) - 1 from console.day_export(d.day, p.report, false)) end
  from console.ledger_days() d, (select :report::text) p (report) where d.day = :day::date and d.status = 'closed'
