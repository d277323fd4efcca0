-- needs: console/version flow/flow_paths flow/flow_drift flow/flow_buckets flow/counted_minutes flow/nth_flow_time
-- The items and requests of [since, until) by path and provider. Whole minutes come from the rollup, and up to 5,000 items on either
-- side of them from their tables. A side with more is left out, so each row names the period that was counted. The path
-- 'double_charge' always has a row.
create function console.flow_counts(since timestamptz, until timestamptz)
    returns table (path text, provider text, items bigint, requests bigint, counted_from timestamptz, counted_until timestamptz)
    language plpgsql stable security definer rows 20
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
#variable_conflict use_column
declare
    most constant int := 5000;
    rolled constant record := tekil.counted_minutes(since, until);
    crowded_at constant timestamptz := tekil.nth_flow_time(since, rolled.first, most, true);
begin
    if crowded_at is not null then
        since := case when rolled.first < rolled.last then rolled.first else date_trunc('second', crowded_at) + interval '1 second' end;
    end if;
    if tekil.nth_flow_time(rolled.last, until, most, false) is not null then
        until := rolled.last;
    end if;
    return query
    select c.path collate "default", (select v.name from tekil.provider v where v.provider_id = c.provider_id), sum(c.items)::bigint,
           sum(c.requests)::bigint, since, until
      from (select p.path collate "C" as path, r.provider_id, r.items, r.requests
              from tekil.flow_buckets(rolled.first, rolled.last) b, unnest(tekil.flow_paths('counted')) p (path),
                   lateral (select * from tekil.flow_rollup x
                             where x.path = p.path and x.width = b.width and x.bucket >= b.first_bucket and x.bucket < b.until_bucket offset 0) r
            union all
            select d.path, d.provider_id, d.items, d.items from tekil.flow_drift(rolled.first, rolled.last) d
            union all
            select i.path, i.provider_id, 1, i.requests
              from (values (since, rolled.first), (rolled.last, until)) e (first, last),
                   lateral (select x.path, x.provider_id, x.requests from tekil.flow_item x
                             where x.source <> 'case' and x.at >= e.first and x.at < e.last offset 0) i
            union all
            select 'double_charge', 0, count(*), count(*) from tekil.flow_item i where i.source = 'case' and i.at >= since and i.at < until) c
     group by c.path, c.provider_id;
end
$$;
revoke all on function console.flow_counts from public;
grant execute on function console.flow_counts to tekil_support, tekil_auditor, tekil_admin;
