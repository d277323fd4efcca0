-- needs: storage/add_key_partition
-- Adds the missing day partitions of the time profile, from the UTC day of `since` to three days ahead. Returns how many.
-- A day whose keys already went to the default partition stays there.
create or replace function tekil.add_key_days(since timestamptz) returns int
    language plpgsql
    set search_path = pg_catalog
    set timezone = 'UTC'
as $$
declare
    day timestamptz;
    added int := 0;
begin
    for day in select d from generate_series(date_trunc('day', since), now() + interval '3 days', interval '1 day') d
                where to_regclass('tekil.idempotency_record_' || to_char(d, 'YYYYMMDD')) is null
    loop
        continue when exists (select from tekil.idempotency_record_other r
                               where date_trunc('day', tekil.key_time(r.idempotency_key)) = day);
        perform tekil.add_key_partition(to_char(day, 'YYYYMMDD'), format('for values from (%L) to (%L)', day, day + interval '1 day'));
        added := added + 1;
    end loop;
    return added;
end
$$;
revoke all on function tekil.add_key_days(timestamptz) from public;
