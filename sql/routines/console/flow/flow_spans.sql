-- needs: console/version flow/flow_paths flow/flow_drift flow/counted_minutes flow/open_flow_item
-- The spans of time that hold the first `most` items of a list, in its order, so that it skips the minutes without any.
-- `hints` has flow, newest_first, and the bounds since, until, cursor_from and cursor_to in microseconds.
create function console.flow_spans(hints jsonb, most bigint) returns table (since timestamptz, until timestamptz, paths text[], sources text[])
    language plpgsql stable security definer rows 200
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_variable
declare
    node constant text := coalesce(hints ->> 'flow', 'requests');
    direction constant int := case when hints ? 'newest_first' then -1 else 1 end;
    tick constant interval := '1 microsecond';
    first constant timestamptz := timestamptz 'epoch' + tick * greatest((hints ->> 'since')::bigint, (hints ->> 'cursor_from')::bigint, 0);
    last constant timestamptz := least(timestamptz 'epoch' + tick * (hints ->> 'until')::bigint,
                                       timestamptz 'epoch' + tick * (hints ->> 'cursor_to')::bigint + tick, timestamptz '2200-01-01Z');
    rolled constant record := tekil.counted_minutes(first, last);
begin
    paths := tekil.flow_paths(node);
    sources := array_remove(array[case when paths && tekil.flow_paths('operations') then 'operation' end,
                                  case when paths && (tekil.flow_paths('duplicates') || '{takeover}') then 'event' end,
                                  case when node = 'double_charge' then 'case' end], null);
    if node = 'double_charge' then
        return query select first, last, paths, sources;
    elsif node in ('processing', 'held') then
        return query
        select o.at, o.at + tick, paths, sources
          from (select distinct x.at from tekil.open_flow_item x where x.path = node and x.at >= first and x.at < last) o
         order by direction * extract(epoch from o.at) limit most + 1;
    else
        return query
        with minute (at) as (
            select m.bucket from unnest(paths) p (path), lateral (
                (select distinct r.bucket from tekil.flow_rollup r
                  where direction < 0 and r.path = p.path and r.width = 60 and r.bucket >= rolled.first and r.bucket < rolled.last
                  order by r.bucket desc limit most)
                union all
                (select distinct r.bucket from tekil.flow_rollup r
                  where direction > 0 and r.path = p.path and r.width = 60 and r.bucket >= rolled.first and r.bucket < rolled.last
                  order by r.bucket limit most)) m
            union
            select date_bin('1 minute', d.at, 'epoch') from tekil.flow_drift(rolled.first, rolled.last) d where d.path = any (paths))
        select s.first, s.last, paths, sources
          from (select m.at, m.at + interval '1 minute' from minute m
                union all values (first, rolled.first), (rolled.last, last)) s (first, last)
         where s.first < s.last order by direction * extract(epoch from s.first);
    end if;
end
$$;
revoke all on function console.flow_spans from public;
grant execute on function console.flow_spans to tekil_support, tekil_auditor, tekil_admin;
