-- Samples the database-wide gauges.
select tekil.sample_gauges($1::timestamptz)
