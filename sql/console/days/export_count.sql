-- The number of data rows in an export of days. No row unless all of them are closed.
select n from console.export_size(:first_day::date, :last_day::date, :report::text, :is_summed::boolean,
                                  decode(:chart::text, 'hex')) n
 where n is not null
