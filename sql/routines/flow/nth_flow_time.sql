-- needs: flow/flow_item
-- The time of the item that comes after the first `skipped` ones of [since, until), or null if there are no more.
create or replace function tekil.nth_flow_time(since timestamptz, until timestamptz, skipped int, newest_first boolean) returns timestamptz
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set enable_sort = off
    set jit = off
as $$
begin
    if newest_first then
        return (select i.at from tekil.flow_item i where i.source <> 'case' and i.at >= since and i.at < until
                 order by i.at desc offset skipped limit 1);
    end if;
    return (select i.at from tekil.flow_item i where i.source <> 'case' and i.at >= since and i.at < until
             order by i.at offset skipped limit 1);
end
$$;
revoke all on function tekil.nth_flow_time from public;
