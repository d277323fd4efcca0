-- The requests of a period by path and provider, the period that was counted, and the microseconds that this took.
select f.path, f.provider, f.requests, extract(epoch from f.counted_from)::bigint, extract(epoch from f.counted_until)::bigint,
       (extract(epoch from clock_timestamp() - statement_timestamp()) * 1000000)::bigint
  from console.flow_counts(to_timestamp(:since::bigint), to_timestamp(:until::bigint)) f
