-- The seconds of a rollup's buckets: 15 minutes, which every time zone's offset is a multiple of, 3 hours, a day and 8 days.
create or replace function tekil.insight_widths() returns int[]
    language sql immutable parallel safe
    set search_path = pg_catalog
as $$
    select '{900, 10800, 86400, 691200}'::int[]
$$;
revoke all on function tekil.insight_widths from public;
