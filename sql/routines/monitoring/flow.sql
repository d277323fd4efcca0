-- The counts of the Overview's state machine.

-- Everything that the Overview counts and lists, each on one path. An operation is dated by its creation, and its path says where
-- it is now and how it got there. Each branch reads one table, and its filter stands outside, so that the branches merge in time order.
create or replace view tekil.flow_item as
select i.source, i.at, i.item_id collate "C" as item_id, i.operation_id, i.provider_id, i.path collate "C" as path, i.requests
  from (select 'operation' as source, p.created_at as at, p.operation_id::text as item_id, p.operation_id, p.provider_id,
               case when p.status in ('Completed', 'Failed') then concat(case when p.version > 2 or p.unknown_reason is not null then (
                             select case when bool_or(c.to_status in ('AwaitingCustomer', 'Authorized')) then 'held_'
                                         when bool_or(c.to_status = 'Unknown') then 'unknown_' end
                               from tekil.payment_state_change c where c.operation_id = p.operation_id) end,
                             case p.status when 'Completed' then 'completed' else 'failed' end)
                    when p.stage in ('AwaitingCustomer', 'Authorized') then 'held'
                    else lower(coalesce(p.stage, p.status) collate "C") collate "default" end as path,
               1::bigint as requests, true as is_there
          from tekil.payment p
        union all
        select 'operation'::text, f.created_at, f.refund_id::text, f.refund_id, f.provider_id,
               concat((select 'unknown_' from tekil.refund_state_change c where c.refund_id = f.refund_id and c.from_status = 'Unknown' limit 1),
                      lower(f.status collate "C")) collate "default", 1::bigint, true
          from tekil.refund f
        union all
        select 'operation'::text, w.created_at, w.withdrawal_id::text, w.withdrawal_id, w.provider_id,
               concat(case when w.status in ('Completed', 'Failed') and w.unknown_reason is not null then 'unknown_' end,
                      lower(w.status collate "C")) collate "default", 1::bigint, true
          from tekil.withdrawal w
        union all
        select 'operation'::text, t.created_at, t.transfer_id::text, t.transfer_id, 0::bigint, lower(t.status collate "C") collate "default",
               1::bigint, true
          from tekil.merchant_transfer t
        union all
        select 'event'::text, k.at, 'e' || k.event_id, coalesce((k.facts ->> 'firstOperationId')::uuid, k.operation_id), 0::bigint,
               case k.kind when 'duplicate' then 'in_progress' when 'refused' then 'invoice_paid' else k.kind end,
               coalesce((k.facts ->> 'times')::bigint, 1),
               k.kind in ('replay', 'duplicate', 'mismatch', 'refused', 'takeover')
                   and (k.kind <> 'refused' or k.facts ->> 'code' = 'duplicate-operation')
          from tekil.key_event k
        union all
        -- A charge of a failed payment is a double charge only if another payment has paid its invoice.
        select 'case'::text, c.opened_at, 'c' || c.case_id, c.operation_id, 0::bigint, 'double_charge'::text, 1::bigint,
               c.kind in ('duplicate_charge', 'late_capture')
                   and (select bool_and(f.is_voided) from tekil.reconciliation_case_fact f where f.case_id = c.case_id) is not true
                   and (c.kind = 'duplicate_charge' or exists (
                           select from tekil.payment p join tekil.payment o using (merchant_id, invoice_id, payment_type)
                            where p.operation_id = c.operation_id and o.operation_id <> p.operation_id and o.status = 'Completed'))
          from tekil.reconciliation_case c) i
 where i.is_there;

-- One step of the rollup, of about `batch` rows each: new items up to the horizon, the backfill from the newest item to the oldest,
-- and open operations. Returns whether more is waiting. The caller holds the lock of the Insights job.
create or replace function tekil.roll_up_flow(horizon timestamptz, batch int) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    s tekil.flow_progress;
    edge timestamptz;
    moved bigint;
begin
    if horizon is null then
        return false;
    end if;
    select * into s from tekil.flow_progress;
    s.counted_from := coalesce(s.counted_from, horizon);
    s.counted_until := coalesce(s.counted_until, horizon);
    if s.counted_until < horizon then
        edge := least(horizon, tekil.nth_flow_time(s.counted_until, horizon, batch - 1, false) + interval '1 microsecond');
        perform tekil.count_flow(s.counted_until, edge);
        s.counted_until := edge;
    end if;
    if isfinite(s.counted_from) then
        edge := coalesce(tekil.nth_flow_time('-infinity', s.counted_from, batch - 1, true), '-infinity');
        perform tekil.count_flow(edge, s.counted_from);
        s.counted_from := edge;
    end if;
    select c.last_id, c.moved into s.checked_id, moved from tekil.check_open_flow(s.checked_id, batch) c;
    update tekil.flow_progress set counted_from = s.counted_from, counted_until = s.counted_until, checked_id = s.checked_id;
    return isfinite(s.counted_from) or s.counted_until < horizon or moved * 10 > batch;
end
$$;

-- Adds counts to the buckets of every width. Each has the columns of tekil.flow_rollup, except the width.
create or replace function tekil.add_to_flow(counts jsonb) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.flow_rollup as r (path, width, bucket, provider_id, items, requests)
    select c.path, w.width, date_bin(make_interval(secs => w.width), c.bucket, 'epoch'), c.provider_id, sum(c.items), sum(c.requests)
      from jsonb_to_recordset(counts) c (path text, bucket timestamptz, provider_id bigint, items bigint, requests bigint),
           unnest('{60,3600,86400}'::int[]) w (width)
     group by 1, 2, 3, 4
    on conflict on constraint flow_rollup_pkey do update set items = r.items + excluded.items, requests = r.requests + excluded.requests
$$;

-- Checks the next `batch` open operations after an id, and counts those that have moved on for their new paths. Returns the id
-- to continue after, which is null at the end, and the number that had moved.
create or replace function tekil.check_open_flow(after_id uuid, batch int, out last_id uuid, out moved bigint)
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    counts jsonb;
begin
    with checked as materialized (
        select o.*, o.path is distinct from o.path_now as has_moved,
               coalesce(o.path_now in ('processing', 'held', 'unknown'),
                        exists (select from tekil.idempotency_record r where r.operation_id = o.operation_id and r.status = 'Processing'
                                offset 0)) as is_open
          from (select * from tekil.flow_open_now x where x.operation_id > coalesce(after_id, '00000000-0000-0000-0000-000000000000')
                 order by x.operation_id limit batch) o),
    ended as (
        delete from tekil.flow_open o where o.operation_id = any (array(select c.operation_id from checked c where not c.is_open))),
    changed as (
        update tekil.flow_open o set path = c.path_now from checked c where o.operation_id = c.operation_id and c.is_open and c.has_moved)
    select (select c.operation_id from checked c order by c.operation_id offset batch - 1),
           (select count(*) from checked c where c.has_moved),
           (select jsonb_agg(jsonb_build_object('path', m.path, 'bucket', c.at, 'provider_id', c.provider_id, 'items', m.items, 'requests', m.items))
              from checked c, lateral (values (c.path, -1), (c.path_now, 1)) m (path, items) where c.has_moved and m.path is not null)
      into last_id, moved, counts;
    perform tekil.add_to_flow(counts);
end
$$;

-- Counts the items of [since, until), and notes the operations that are still open. A payment is dated by its claim, so a claim
-- that waits to be accepted is noted too.
create or replace function tekil.count_flow(since timestamptz, until timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    counts jsonb;
begin
    with item as materialized (
        select i.at, i.operation_id, i.provider_id, i.path, i.requests
          from tekil.flow_item i where i.source <> 'case' and i.at >= since and i.at < until),
    noted as (
        insert into tekil.flow_open (operation_id, at, provider_id, path)
        select i.operation_id, i.at, i.provider_id, i.path from item i where i.path in ('processing', 'held', 'unknown')
        union all
        select r.operation_id, r.created_at, coalesce(r.provider_id, 0), null
          from (select * from tekil.idempotency_record x where x.status = 'Processing' offset 0) r
         where r.kind in ('payment', 'authorization', 'checkout') and r.created_at >= since and r.created_at < until
           and not exists (select from tekil.payment p where p.operation_id = r.operation_id offset 0)
        on conflict (operation_id) do update set at = excluded.at, provider_id = excluded.provider_id, path = excluded.path)
    select jsonb_agg(c) into counts
      from (select i.path, date_bin('1 minute', i.at, 'epoch') as bucket, i.provider_id, count(*) as items, sum(i.requests) as requests
              from item i group by 1, 2, 3) c;
    perform tekil.add_to_flow(counts);
end
$$;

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

-- Covers the whole minutes [since, until) with the fewest buckets: days in the middle, then hours, and minutes at the ends.
create or replace function tekil.flow_buckets(since timestamptz, until timestamptz)
    returns table (width int, first_bucket timestamptz, until_bucket timestamptz)
    language sql stable parallel safe rows 5
    set search_path = pg_catalog
as $$
    with whole as (
        select w.width, date_bin(l.length, since - interval '1 microsecond', 'epoch') + l.length as first, date_bin(l.length, until, 'epoch') as last
          from unnest('{60,3600,86400}'::int[]) w (width), make_interval(secs => w.width) l (length)),
    nested as (
        select w.*, lead(w.first) over wider as wider_first, lead(w.last) over wider as wider_last
          from whole w where w.first < w.last
        window wider as (order by w.width))
    select n.width, s.first, s.last
      from nested n, lateral (values (n.first, coalesce(n.wider_first, n.last)), (n.wider_last, n.last)) s (first, last)
     where s.first < s.last
$$;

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

-- The operations that were counted while open, with the path that each is on now. That is null until a claim is accepted.
create or replace view tekil.flow_open_now as
select o.operation_id, o.at, o.provider_id, o.path,
       (select i.path from tekil.flow_item i where i.source = 'operation' and i.operation_id = o.operation_id and i.at = o.at limit 1) as path_now
  from tekil.flow_open o;

-- The paths of tekil.flow_item that a box or figure of the Overview stands for. 'counted' is all that the rollup has.
create or replace function tekil.flow_paths(node text) returns text[]
    language sql immutable parallel safe
    set search_path = pg_catalog
as $$
    select case node when 'completed' then g.completed when 'failed' then g.failed when 'duplicates' then g.duplicates
                     when 'operations' then g.open || g.completed || g.failed
                     when 'requests' then g.open || g.completed || g.failed || g.duplicates
                     when 'counted' then g.open || g.completed || g.failed || g.duplicates || '{takeover}'
                     else array[node] end
      from (select '{processing,held,unknown}'::text[], '{completed,held_completed,unknown_completed}'::text[],
                   '{failed,held_failed,unknown_failed}'::text[], '{replay,in_progress,invoice_paid,mismatch}'::text[])
           g (open, completed, failed, duplicates)
$$;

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

-- The operations on the paths 'processing' and 'held', by their partial indexes.
create or replace view tekil.open_flow_item as
select 'processing' as path, 'payment' as kind, p.created_at as at, p.amount_minor, p.currency
  from tekil.idempotency_record r
 cross join lateral (select * from tekil.payment x where x.operation_id = r.operation_id offset 0) p
 where r.kind = 'payment' and r.status = 'Processing' and p.status = 'Processing' and p.stage is null
union all
select 'processing', 'payment', p.created_at, p.amount_minor, p.currency from tekil.payment p where p.stage = 'Processing'
union all
select 'held', 'payment', p.created_at, p.amount_minor, p.currency from tekil.payment p where p.stage in ('AwaitingCustomer', 'Authorized')
union all
select 'processing', 'refund', f.created_at, f.amount_minor, f.currency from tekil.refund f where f.status = 'Processing'
union all
select 'processing', 'withdrawal', w.created_at, w.amount_minor, w.currency
  from tekil.withdrawal w where w.completed_at is null and w.status = 'Processing';
