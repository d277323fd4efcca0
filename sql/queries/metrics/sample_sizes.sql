-- Samples table and index sizes when they are due.
select tekil.sample_sizes($1::timestamptz)
