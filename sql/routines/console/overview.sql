-- The Overview's state machine and its lists.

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
grant execute on function console.flow_counts to tekil_support, tekil_auditor, tekil_admin;

-- The operations, repeated requests, takeovers and double charges that console.flow_counts counts. Read it within console.flow_spans.
-- For a repeated request, operation_id is the operation that it repeats.
create view console.flow_item as
select i.source, i.at, (extract(epoch from i.at) * 1000000)::bigint as at_us, i.item_id, i.operation_id, i.path, i.requests,
       case when i.source = 'event' then (
           select k.idempotency_key from tekil.key_event k where k.event_id = substr(i.item_id, 2)::bigint) end as request_key,
       coalesce(case when i.source = 'event' then (select s.payment_id from tekil.payment_step s where s.operation_id = i.operation_id) end,
                i.operation_id) as record_id
  from tekil.flow_item i;
grant select on console.flow_item to tekil_support, tekil_auditor, tekil_admin;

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
grant execute on function console.flow_spans to tekil_support, tekil_auditor, tekil_admin;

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
grant execute on function console.flow_total to tekil_support, tekil_auditor, tekil_admin;

-- What the boxes of the state machine hold now. 'unknown' is the rows of the Unknown page, by provider; 'pending' is the Unknown
-- operations that their provider is still working on, which that page omits. Open payments come from counters.
create function console.open_flow()
    returns table (node text, provider text, currency text, exponent int, operations bigint, amount_minor bigint, oldest_at timestamptz)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    select o.node, (select v.name from tekil.provider v where v.provider_id = o.provider_id), o.currency,
           (select c.exponent::int from tekil.currency c where c.code = o.currency), sum(o.operations)::bigint,
           least(sum(o.amount_minor), 9e18)::bigint, min(o.at)
      from (select case n.status when 'Processing' then 'processing' else 'held' end, null::bigint, n.currency, n.payments, n.amount_minor,
                   null::timestamptz
              from tekil.counted_payments n where n.status in ('Processing', 'AwaitingCustomer', 'Authorized')
            union all
            select i.path, null, i.currency, 1, i.amount_minor, null from tekil.open_flow_item i where i.kind <> 'payment'
            union all
            select 'unknown', w.provider_id, w.currency, 1, w.amount_minor, w.opened_at
              from tekil.waiting_item w where w.kind in ('payment', 'refund', 'withdrawal')
            union all
            select 'pending', null, null, count(distinct n.id), 0, null from tekil.pending_operation n where n.overdue_at > statement_timestamp())
           o (node, provider_id, currency, operations, amount_minor, at)
     group by o.node, o.provider_id, o.currency having sum(o.operations) > 0;
end
$$;
grant execute on function console.open_flow to tekil_support, tekil_auditor, tekil_admin;

-- Each provider's p95 of charge calls in a period, in milliseconds, and the end of the time that its settlement files cover.
create function console.provider_figures(since timestamptz, until timestamptz) returns table (provider text, p95 numeric, covered_to timestamptz)
    language plpgsql stable security definer rows 5
    set search_path = pg_catalog
    set jit = off
as $$
declare
    step constant int := console.metric_step(since, until);
begin
    return query
    select v.name, tekil.latency_percentile(l.latency, 95),
           (select f.covers_to from tekil.settlement_file f
             where f.provider_id = v.provider_id and f.covers_to is not null and f.state = 'imported' order by f.covers_to desc limit 1)
      from tekil.provider v
      left join (select s.subject_id, tekil.merge_histograms(s.latency) as latency from tekil.metric_sample s
                  where s.step_seconds = step and s.scope = 'provider' and s.at >= date_bin(make_interval(secs => step), since, 'epoch')
                    and s.at < until and s.latency is not null
                  group by s.subject_id) l on l.subject_id = v.provider_id;
end
$$;
grant execute on function console.provider_figures to tekil_support, tekil_auditor, tekil_admin;

-- What the Overview lists besides the marks of its charts: the decisions of a period on its last 200 requests, and its last three
-- 'recovery' events. A recovery counts the provider's operations that became Unknown during the outage, and those that have ended.
create function console.recent_events(since timestamptz, until timestamptz)
    returns table (event text, at timestamptz, name text, request_id uuid, kind text, amount_minor bigint, exponent int, currency text,
        unknown bigint, resolved bigint)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    (select d.decision, d.at, o.login, r.request_id, r.kind, r.amount_minor, c.exponent::int, r.currency, null::bigint, null::bigint
       from (select x.request_id, x.kind, x.amount_minor, x.currency from tekil.action_request x
              where x.created_at < until order by x.created_at desc limit 200) r
      cross join lateral (select * from tekil.action_decision x where x.request_id = r.request_id offset 0) d
       join tekil.operator o on o.operator_id = d.decided_by
       left join tekil.currency c on c.code = r.currency
      where d.at >= since and d.at < until and d.decision in ('approve', 'reject') order by d.at desc limit 20)
    union all
    select 'recovery', a.cleared_at, a.subject, null, null, null, null, null, f.unknown, f.resolved
      from (select x.subject, x.began_at, x.cleared_at from tekil.alarm x
             where x.kind = 'provider' and x.cleared_at >= since and x.cleared_at < until order by x.cleared_at desc limit 3) a
     -- The calls that open a circuit breaker begin before it opens.
     cross join lateral (select sum(n.items)::bigint as unknown, sum(n.items) filter (where n.path <> 'unknown')::bigint as resolved
                           from console.flow_counts(date_bin('1 minute', a.began_at, 'epoch') - interval '1 minute',
                                                    date_bin('1 minute', a.cleared_at, 'epoch') + interval '1 minute') n
                          where n.provider = a.subject and n.path ^@ 'unknown') f;
end
$$;
grant execute on function console.recent_events to tekil_support, tekil_auditor, tekil_admin;
