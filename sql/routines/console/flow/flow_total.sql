-- needs: console/flow/flow_counts flow/open_flow_item
-- The items of a list, and the requests that they stand for. No row if a part of its period is not counted yet. `hints` are those of
-- console.flow_spans.
create function console.flow_total(hints jsonb) returns table (items bigint, requests bigint)
    language plpgsql stable security definer rows 1
    set search_path = pg_catalog
    set jit = off
as $$
declare
    node constant text := coalesce(hints ->> 'flow', 'requests');
    since constant timestamptz := timestamptz 'epoch' + interval '1 microsecond' * greatest((hints ->> 'since')::bigint, 0);
    until constant timestamptz := least(timestamptz 'epoch' + interval '1 microsecond' * (hints ->> 'until')::bigint, timestamptz '2200-01-01Z');
begin
    if node in ('processing', 'held') then
        return query select count(*), count(*) from tekil.open_flow_item o where o.path = node and o.at >= since and o.at < until;
        return;
    end if;
    return query
    select coalesce(sum(c.items) filter (where c.path = any (tekil.flow_paths(node))), 0)::bigint,
           coalesce(sum(c.requests) filter (where c.path = any (tekil.flow_paths(node))), 0)::bigint
      from console.flow_counts(since, until) c having bool_and(c.counted_from = since and c.counted_until = until);
end
$$;
revoke all on function console.flow_total from public;
grant execute on function console.flow_total to tekil_support, tekil_auditor, tekil_admin;
