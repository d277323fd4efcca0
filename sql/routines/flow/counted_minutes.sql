-- The whole minutes of [since, until) that the rollup has. If there are none, both are `until`.
create or replace function tekil.counted_minutes(since timestamptz, until timestamptz, out first timestamptz, out last timestamptz)
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    select date_bin('1 minute', greatest(since, s.counted_from) - interval '1 microsecond', 'epoch') + interval '1 minute',
           date_bin('1 minute', least(until, s.counted_until), 'epoch')
      into first, last
      from tekil.flow_progress s where s.counted_from is not null;
    if (first < last) is not true then
        first := until;
        last := until;
    end if;
end
$$;
revoke all on function tekil.counted_minutes from public;
