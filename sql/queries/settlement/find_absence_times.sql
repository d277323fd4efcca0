-- Checks the next payments of a staged file's period. See tekil.find_absence_times.
select last_time, ranges from tekil.find_absence_times($1, $2::text::timestamptz, $3::bigint::int)
