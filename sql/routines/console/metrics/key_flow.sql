-- needs: console/version
-- How often each path of the state machine was taken in the last sixty whole seconds. A path from 'New' starts at a request:
-- it leads to Processing, or to 'replay', 'duplicate' (409) or 'mismatch' (422). Processing leads to 'takeover'.
-- Key events have no index on their time, so at most the newest 10,000 are read. If those cover less than the minute,
-- their counts are scaled up to it and are not exact.
create function console.key_flow() returns table (source text, target text, times bigint, is_exact boolean)
    language plpgsql stable security definer rows 12
    set search_path = pg_catalog
as $$
declare
    until constant timestamptz := date_trunc('second', statement_timestamp());
    since constant timestamptz := until - interval '60 seconds';
    depth int;
    reached timestamptz;
begin
    foreach depth in array '{100, 1000, 10000}'::int[] loop
        reached := (select max(e.at) from (select k.at from tekil.key_event k order by k.event_id desc offset depth limit 10) e);
        exit when reached is null or reached < since;
    end loop;
    reached := least(greatest(reached, since), until - interval '1 second');
    return query
    select f.from_status, f.to_status, sum(f.payments)::bigint, true
      from tekil.payment_flow f where f.second >= since and f.second < until group by 1, 2
    union all
    select case e.kind when 'takeover' then 'Processing' else 'New' end, e.kind,
           round(sum(coalesce((e.facts ->> 'times')::bigint, 1)) * 60 / extract(epoch from until - reached))::bigint, reached = since
      from (select k.kind, k.facts, k.at from tekil.key_event k order by k.event_id desc limit depth) e
     where e.kind in ('replay', 'duplicate', 'mismatch', 'takeover') and e.at >= reached and e.at < until group by e.kind;
end
$$;
revoke all on function console.key_flow() from public;
grant execute on function console.key_flow() to tekil_support, tekil_auditor, tekil_admin;
