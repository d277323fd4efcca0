-- Opens the report $2 of the closed day $1, with control totals if $3, as JSON objects if $4 and otherwise as CSV.
declare day_export no scroll cursor for
select * from tekil.day_export($1::date, $2::text, $3::boolean) where not $4::boolean
union all
select * from tekil.day_export_json($1::date, $2::text, $3::boolean) where $4::boolean
