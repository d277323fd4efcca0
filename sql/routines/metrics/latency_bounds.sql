-- Upper bounds of the latency buckets in microseconds, equal to core/metrics/histogram.h. Stored samples depend on them.
create or replace function tekil.latency_bounds() returns bigint[]
    language sql immutable parallel safe
    set search_path = pg_catalog
as $$
    select '{1000, 2000, 3000, 4000, 5000, 7500, 10000, 15000, 20000, 30000, 40000, 50000, 75000,
             100000, 150000, 200000, 300000, 400000, 500000, 750000,
             1000000, 1500000, 2000000, 3000000, 4000000, 5000000, 7500000, 10000000, 15000000, 30000000}'::bigint[]
$$;
revoke all on function tekil.latency_bounds() from public;
