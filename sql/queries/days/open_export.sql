-- Opens the report $2 of the closed days $1 to $5, with control totals if $3, as JSON objects if $4 and otherwise as text.
declare day_export no scroll cursor for
select * from tekil.period_export($1::date, $5::date, $2::text, $3::boolean) where not $4::boolean
union all
select j from generate_series(0, $5::date - $1::date) n, tekil.day_export_json($1::date + n, $2::text, $3::boolean) j where $4::boolean
