-- The end of the next slice of a period: as late as halving the period allows with at most `most` entries.
create or replace function tekil.slice_end(since timestamptz, until timestamptz, most int) returns timestamptz
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    start constant timestamptz := greatest(since, 'epoch');
    entries bigint;
begin
    loop
        -- With a limit that it can read, the planner would expect to meet the entries early in a scan of the whole table.
        with slice as materialized (select from tekil.ledger_entry e where e.posted_at >= since and e.posted_at < until)
        select count(*) into entries from (select from slice limit most + 1) s;
        exit when entries <= most or until - start < interval '1 millisecond';
        until := start + interval '1 second' * (extract(epoch from until - start) / 2);
    end loop;
    return until;
end
$$;
revoke all on function tekil.slice_end(timestamptz, timestamptz, int) from public;
