-- The rollups of the Insights page.

-- One step of the Insights rollups, of about `batch` rows each: new payments, late changes, and the backfill from the newest
-- payment to the oldest. Returns whether more is waiting. One engine works at a time, and the others return at once.
-- It must be the first write of its transaction. The Overview's rollup shares its lock and its horizon.
create or replace function tekil.roll_up_insights(batch int) returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
as $$
declare
    s tekil.insight_progress;
    edge timestamptz;
    changes bigint[];
begin
    select * into s from tekil.insight_progress for update skip locked;
    if not found then
        return false;
    end if;
    if s.horizon > clock_timestamp() - interval '20 seconds' then -- the clock was set back, so the triggers miss changes
        perform tekil.reset_insights();
        return true;
    end if;

    -- The triggers skip a payment's first 20 seconds. A transaction that wrote during them has a lower id than one that began
    -- afterwards, however late it commits. An id from the future was restored from another cluster.
    if s.next_xid < pg_snapshot_xmin(pg_current_snapshot()) and s.next_horizon <= clock_timestamp() - interval '20 seconds' then
        s.horizon := s.next_horizon;
        s.next_xid := null;
    end if;
    if s.next_xid is null or s.next_xid > pg_current_xact_id() or s.next_horizon > now() then
        s.next_horizon := date_trunc('second', now()) - interval '20 seconds';
        s.next_xid := pg_current_xact_id();
    end if;
    s.counted_from := coalesce(s.counted_from, s.horizon);
    s.counted_until := coalesce(s.counted_until, s.horizon);

    if s.counted_until < s.horizon then
        edge := least(s.horizon, (select p.created_at + interval '1 microsecond' from tekil.payment p
                                   where p.created_at >= s.counted_until order by p.created_at offset batch - 1 limit 1));
        s.payments := s.payments + tekil.add_insights(s.counted_until, edge, '{}');
        s.counted_until := edge;
    end if;
    if isfinite(s.counted_from) then
        edge := coalesce((select p.created_at from tekil.payment p
                           where p.created_at < s.counted_from order by p.created_at desc offset batch - 1 limit 1), '-infinity');
        s.payments := s.payments + tekil.add_insights(edge, s.counted_from, '{}');
        s.counted_from := edge;
    end if;
    changes := array(select c.change_id from tekil.insight_change c
                      where c.created_at >= s.counted_from and c.created_at < s.counted_until order by c.created_at
                      fetch first batch rows with ties);
    if cardinality(changes) > 0 then
        perform tekil.add_insights('infinity', 'infinity', changes);
    end if;

    update tekil.insight_progress
       set counted_from = s.counted_from, counted_until = s.counted_until, payments = s.payments, horizon = s.horizon,
           next_horizon = s.next_horizon, next_xid = s.next_xid;
    if tekil.roll_up_flow(s.horizon, batch) then
        return true;
    end if;
    return coalesce(isfinite(s.counted_from) or s.counted_until < s.horizon or cardinality(changes) >= batch, false);
end
$$;
grant execute on function tekil.roll_up_insights to tekil_engine;

-- Adds the payments created in [since, until) to the rollups, and applies the logged changes `changes`. Returns the number of
-- payments added. It is one statement, so the changes that it discards are exactly those that its payments already show.
create or replace function tekil.add_insights(since timestamptz, until timestamptz, changes bigint[]) returns bigint
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    changed constant uuid[] := array(select c.operation_id from tekil.insight_change c where c.change_id = any (changes));
    added bigint;
begin
    with discarded as (
        delete from tekil.insight_change c where c.created_at >= since and c.created_at < until),
    applied as (
        delete from tekil.insight_change c where c.change_id = any (changes) returning c.*),
    item as materialized (
        select 1 as sign, true as is_new, p.operation_id, p.created_at, p.merchant_id, p.provider_id, p.currency, p.status, p.stage,
               coalesce(p.decline_code, p.failure_code) as code, coalesce(p.captured_minor, p.amount_minor) as charged_minor,
               p.refunded_minor, p.completed_at
          from tekil.payment p where p.created_at >= since and p.created_at < until
         union all
        select c.sign, false, c.operation_id, c.created_at, c.merchant_id, c.provider_id, c.currency, c.status, c.stage, c.code,
               c.charged_minor, c.refunded_minor, c.completed_at
          from applied c),
    marked as (
        insert into tekil.insight_disputed (operation_id)
        select i.operation_id from item i
         where (i.is_new or i.sign = 0) and exists (select from tekil.disputed_payment d where d.operation_id = i.operation_id offset 0)
        on conflict do nothing
        returning operation_id),
    unmarked as (
        delete from tekil.insight_disputed m
         where m.operation_id = any (array(select i.operation_id from item i where i.sign = 0))
           and not exists (select from tekil.disputed_payment d where d.operation_id = m.operation_id)
        returning m.operation_id),
    fact as materialized (
        select floor(date_part('epoch', i.created_at) / 900)::bigint * 900 as quarter, i.merchant_id, i.provider_id, i.currency, i.sign,
               0 as disputed, case when i.status = 'Failed' and i.stage = 'Canceled' then i.stage
                                   when i.completed_at is null then coalesce(i.stage, i.status) else i.status end as outcome,
               case i.code when 'not_charged' then concat_ws('/', i.code, tekil.outcome_source(i.operation_id)) else i.code end as code,
               i.charged_minor, i.refunded_minor, r.ms, r.is_slow,
               i.stage is not null and i.completed_at is not null
                   and exists (select from tekil.staged_payment s where s.payment_id = i.operation_id and s.return_url is not null offset 0)
                   as is_ended_checkout
          from item i
          left join lateral (select r.ms, r.is_slow from tekil.provider_response r
                              where r.operation_id = i.operation_id and r.ended_at <= i.completed_at order by r.attempt limit 1) r on true
         where i.sign <> 0
         union all
        select floor(date_part('epoch', p.created_at) / 900)::bigint * 900, p.merchant_id, p.provider_id, p.currency, 0, m.sign,
               null, null, 0, 0, null, null, false
          from (select k.operation_id, 1 as sign from marked k union all select k.operation_id, -1 from unmarked k) m,
               lateral (select * from tekil.payment x where x.operation_id = m.operation_id offset 0) p),
    figures as (
        insert into tekil.insight_rollup as r
        select w.width, f.quarter / w.width * w.width, f.merchant_id, f.provider_id, f.currency, sum(f.sign),
               coalesce(sum(f.sign) filter (where f.outcome = 'Completed'), 0),
               coalesce(sum(f.sign) filter (where f.outcome = 'Failed'), 0),
               coalesce(sum(f.sign) filter (where f.outcome = 'Unknown'), 0),
               coalesce(sum(f.sign) filter (where f.refunded_minor > 0), 0), sum(f.disputed),
               coalesce(sum(f.sign) filter (where f.is_ended_checkout), 0),
               coalesce(sum(f.sign) filter (where f.is_ended_checkout and f.outcome = 'Completed'), 0),
               coalesce(sum(f.sign) filter (where f.ms is not null), 0), coalesce(sum(f.sign) filter (where f.is_slow), 0),
               coalesce(sum(f.sign * f.ms), 0), coalesce(sum(f.sign * f.charged_minor) filter (where f.outcome = 'Completed'), 0),
               sum(f.sign * f.refunded_minor)
          from fact f, unnest(tekil.insight_widths()) w (width)
         group by 1, 2, 3, 4, 5
        on conflict on constraint insight_rollup_pkey do update
           set payments = r.payments + excluded.payments, completed = r.completed + excluded.completed,
               failed = r.failed + excluded.failed, unknown = r.unknown + excluded.unknown, refunded = r.refunded + excluded.refunded,
               disputed = r.disputed + excluded.disputed, checkouts_ended = r.checkouts_ended + excluded.checkouts_ended,
               checkouts_completed = r.checkouts_completed + excluded.checkouts_completed, responses = r.responses + excluded.responses,
               slow_responses = r.slow_responses + excluded.slow_responses, response_ms = r.response_ms + excluded.response_ms,
               volume_minor = r.volume_minor + excluded.volume_minor, refunded_minor = r.refunded_minor + excluded.refunded_minor),
    declines as (
        insert into tekil.insight_decline as d
        select w.width, f.quarter / w.width * w.width, f.merchant_id, f.provider_id, f.currency, f.code, sum(f.sign)
          from fact f, unnest(tekil.insight_widths()) w (width)
         where f.outcome = 'Failed'
         group by 1, 2, 3, 4, 5, 6
        on conflict on constraint insight_decline_pkey do update set payments = d.payments + excluded.payments)
    select count(*) into added from item i where i.is_new;
    perform tekil.correct_insights(
        changed || array(select p.operation_id from tekil.payment p
                          where p.created_at >= since and p.created_at < until
                            and (p.unknown_reason is not null or p.operation_id in (select c.object_id from tekil.correction c))));
    return added;
end
$$;

-- The payments that count toward the dispute rate, once for each dispute. Inquiries and disputes of extra charges do not.
create or replace view tekil.disputed_payment as
select d.operation_id from tekil.dispute d where d.status <> 'voided' and not d.is_inquiry and d.merchant_id is not null;

-- Covers each period [froms[slot], untils[slot]) with the fewest buckets: the widest in its middle, narrower ones at its ends.
-- Times are Unix seconds. A quarter of an hour belongs to the period in which it begins.
create or replace function tekil.insight_spans(froms bigint[], untils bigint[])
    returns table (slot int, width int, first_bucket bigint, until_bucket bigint)
    language sql immutable parallel safe rows 20
    set search_path = pg_catalog
as $$
    with whole as (
        select p.slot::int, w.width, (p.since + w.width - 1) / w.width * w.width as first, (p.until + 899) / w.width * w.width as until
          from unnest(froms, untils) with ordinality p (since, until, slot), unnest(tekil.insight_widths()) w (width)),
    nested as (
        select w.*, lead(w.first) over wider as wider_first, lead(w.until) over wider as wider_until
          from whole w where w.first < w.until
        window wider as (partition by w.slot order by w.width))
    select n.slot, n.width, s.first, s.until
      from nested n, lateral (values (n.first, coalesce(n.wider_first, n.until)), (n.wider_until, n.until)) s (first, until)
     where s.first < s.until
$$;

-- The seconds of a rollup's buckets: 15 minutes, which every time zone's offset is a multiple of, 3 hours, a day and 8 days.
create or replace function tekil.insight_widths() returns int[]
    language sql immutable parallel safe
    set search_path = pg_catalog
as $$
    select '{900, 10800, 86400, 691200}'::int[]
$$;

-- Logs a late change of a payment, any change of a dispute, or a correction, for tekil.add_insights and tekil.apply_segment_changes.
create or replace function tekil.log_insight_change() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    id uuid;
begin
    if tg_table_name <> 'payment' then
        if tg_table_name = 'dispute' then
            id := coalesce(new.operation_id, old.operation_id);
        else
            id := to_jsonb(new) ->> 'object_id'; -- of a correction; the other tables have no such column
        end if;
        insert into tekil.insight_change (sign, operation_id, created_at, merchant_id, provider_id, currency, status, charged_minor,
            refunded_minor)
        select 0, p.operation_id, p.created_at, p.merchant_id, p.provider_id, p.currency, p.status, 0, 0
          from tekil.payment p where p.operation_id = id;
        insert into tekil.payment_segment_change (created_at) select p.created_at
          from tekil.payment p where p.operation_id = id;
    else
        insert into tekil.insight_change (sign, operation_id, created_at, merchant_id, provider_id, currency, status, stage, code,
            charged_minor, refunded_minor, completed_at)
        select p.sign, p.operation_id, p.created_at, p.merchant_id, p.provider_id, p.currency, p.status, p.stage,
               coalesce(p.decline_code, p.failure_code), coalesce(p.captured_minor, p.amount_minor), p.refunded_minor, p.completed_at
          from (select -1 as sign, old.* where tg_op = 'UPDATE' union all select 1, new.*) p;
        insert into tekil.payment_segment_change (created_at) values (new.created_at);
    end if;
    return null;
end
$$;

-- How long each provider response took. Only those up to a payment's completed_at count, so that its latency never changes.
create or replace view tekil.provider_response as
select a.operation_id, a.attempt, a.ended_at, r.ms, r.ms > 1000 as is_slow
  from tekil.provider_attempt a, lateral (select (date_part('epoch', a.ended_at - a.started_at) * 1000)::bigint as ms) r
 where a.state = 'answered';

-- Empties the rollups of Insights and the Overview, and the payment segments, so that the job reads every payment again.
create or replace function tekil.reset_insights() returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.insight_progress set counted_from = null, counted_until = null, payments = 0, horizon = null, next_xid = null;
    truncate tekil.insight_rollup, tekil.insight_decline, tekil.insight_disputed, tekil.insight_correction;
    update tekil.flow_progress set counted_from = null, counted_until = null, checked_id = null;
    truncate tekil.flow_open, tekil.flow_rollup;
    delete from tekil.payment_segment;
    delete from tekil.payment_segment_term;
$$;
