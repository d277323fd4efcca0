-- The database's clock in microseconds. All engines file their samples under it.
select (extract(epoch from clock_timestamp()) * 1000000)::bigint
