-- needs: flow/flow_open_now
-- What the rollup of a period does not show yet: -1 on the old path and +1 on the new one, for each of its newest 1,000 open
-- operations that has moved on.
create or replace function tekil.flow_drift(since timestamptz, until timestamptz)
    returns table (at timestamptz, provider_id bigint, path text, items bigint)
    language plpgsql stable rows 10
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    select o.at, o.provider_id, m.path collate "default", m.items
      from (select * from tekil.flow_open_now x where x.at >= since and x.at < until order by x.at desc limit 1000) o
     cross join lateral (values (o.path, -1::bigint), (o.path_now, 1)) m (path, items)
     where o.path is distinct from o.path_now and m.path is not null;
end
$$;
revoke all on function tekil.flow_drift from public;
