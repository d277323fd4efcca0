-- needs: metrics/latency_bounds
-- A percentile of a cumulative histogram in milliseconds, interpolated within its bucket.
create or replace function tekil.latency_percentile(counts bigint[], percent int) returns numeric
    language plpgsql immutable strict parallel safe
    set search_path = pg_catalog
as $$
declare
    bounds bigint[] := tekil.latency_bounds();
    rank numeric := counts[cardinality(counts)] * percent * 0.01;
    bucket int := width_bucket(ceil(rank)::bigint - 1, counts) + 1;
    below bigint := coalesce(counts[bucket - 1], 0);
    floor_us bigint := coalesce(bounds[bucket - 1], 0);
begin
    return round((floor_us + (coalesce(bounds[bucket], floor_us) - floor_us) * (rank - below)
                             / nullif(counts[bucket] - below, 0)) / 1000, 3);
end
$$;
revoke all on function tekil.latency_percentile(bigint[], int) from public;
