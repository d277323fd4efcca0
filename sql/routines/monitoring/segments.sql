-- The summaries that let the console's payment filters skip rows.

-- One step of the payment segments: a segment of new payments, or else one of the backfill from the newest payment to the oldest, and
-- late changes. A slice has about `slice_rows` payments. Returns whether more is waiting. One engine works at a time.
-- It stays behind the horizon of tekil.roll_up_insights, before which every change of a payment is committed or logged.
create or replace function tekil.summarize_payments(slice_rows int default 128) returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    size constant int := 64 * slice_rows;
    batch constant int := 2000;
    horizon timestamptz;
    first timestamptz;
    last timestamptz;
    times timestamptz[];
    made tekil.payment_segment;
begin
    select s.horizon into horizon from tekil.insight_progress s for update skip locked;
    if horizon is null or horizon > clock_timestamp() - interval '20 seconds' then -- the clock was set back, and a reset follows
        return false;
    end if;
    first := (select min(g.since) from tekil.payment_segment g);
    last := (select g.until from tekil.payment_segment g order by g.since desc limit 1);
    times := array(select p.created_at from tekil.payment p where p.created_at >= last and p.created_at < horizon
                    order by p.created_at limit size);
    if cardinality(times) = size then
        made.since := last;
        made.until := times[size] + interval '1 microsecond';
    elsif first is null or isfinite(first) then
        times := array(select t.created_at from (select p.created_at from tekil.payment p where p.created_at < coalesce(first, horizon)
                                                  order by p.created_at desc limit size) t order by 1);
        made.since := case when cardinality(times) = size then times[1] when first is not null then '-infinity' end;
        made.until := coalesce(first, horizon);
    end if;
    if made.since is not null then
        insert into tekil.payment_segment (since, until, edges)
        values (made.since, made.until,
                made.since || array(select times[i] from generate_series(slice_rows + 1, cardinality(times), slice_rows) i));
        perform tekil.add_segment_terms(array[made.since], array[made.until], true);
    end if;
    return tekil.apply_segment_changes(batch) = batch or made.since is not null;
end
$$;
grant execute on function tekil.summarize_payments to tekil_engine;

-- Adds the payments created in each [starts[i], ends[i]) to the summary of their segment. A summary may claim too much, never too little.
-- A new segment's terms are stored in runs. A later one gets its own row, and only if the summary lacks it.
create or replace function tekil.add_segment_terms(starts timestamptz[], ends timestamptz[], is_new boolean) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set work_mem = '32MB'
    set jit = off
as $$
declare
    most constant bigint := 9e18; -- no term is larger
    internal constant bigint[] := array(select v.provider_id from tekil.provider v where v.kind = 'internal');
begin
    with item as materialized (
        select g.since, tekil.slice_bit(p.created_at, g.edges) as slice, p.*
          from unnest(starts, ends) r (since, until)
         cross join lateral (select x.since, x.edges from tekil.payment_segment x where x.since <= r.since order by x.since desc limit 1) g
         cross join lateral (
             select p.operation_id, p.created_at, p.completed_at, p.merchant_id, p.provider_id, p.account_id, p.amount_minor, p.currency,
                    p.captured_minor, p.payment_type, p.invoice_id collate "C" as invoice_id, p.idempotency_key,
                    case when k.outcome <> p.status then k.outcome when p.stage is distinct from 'Canceled' then p.status end as status,
                    case when p.status = 'Failed' then coalesce(p.decline_code, p.failure_code)
                         when k.outcome = 'Failed' then 'corrected' end as reason,
                    k.amount_minor as corrected_minor,
                    case when p.refunded_minor = 0 then 'none'
                         when p.refunded_minor >= (select (tekil.payment_cost(x)).charged_minor from tekil.payment x
                                                    where x.operation_id = p.operation_id) then 'full' else 'part' end as refund,
                    p.stage is not null and exists (select from tekil.staged_payment s
                                                     where s.payment_id = p.operation_id and s.return_url is not null offset 0) as is_checkout,
                    -- A quick Completed payment cannot have had a slow response, which saves reading its attempts.
                    case when p.provider_id = any (internal) then null
                         when p.status = 'Completed' and p.completed_at - p.created_at <= interval '1 second' then false
                         else (select r.is_slow from tekil.provider_response r
                                where r.operation_id = p.operation_id and r.ended_at <= p.completed_at order by r.attempt limit 1)
                    end as is_slow,
                    exists (select from tekil.disputed_payment d where d.operation_id = p.operation_id offset 0) as is_disputed,
                    -- A payment that ended with its first change was never Unknown.
                    case when p.version > 2 or p.completed_at is null or p.unknown_reason is not null then
                        (select min(c.at) from tekil.payment_state_change c
                          where c.operation_id = p.operation_id and c.to_status = 'Unknown') end as unknown_at
               from tekil.payment p
               left join lateral (select c.outcome, c.amount_minor from tekil.correction c
                                   where c.object_id = p.operation_id order by c.sequence desc limit 1) k on true
              where p.created_at >= r.since and p.created_at < r.until offset 0) p),
    party as (
        select since, merchant_id, provider_id, currency, status, bit_or(slice) as slices from item group by 1, 2, 3, 4, 5),
    tagged as (
        select i.since, t.name, t.value, bit_or(i.slices) as slices
          from (select since, currency, payment_type, status, reason, refund, is_checkout, is_slow, is_disputed, bit_or(slice) as slices
                  from item group by 1, 2, 3, 4, 5, 6, 7, 8, 9) i,
               lateral (values ('currency', i.currency), ('type', i.payment_type), ('status', i.status), ('reason', i.reason),
                               ('refund', i.refund), ('refunded', (i.refund <> 'none')::text), ('checkout', i.is_checkout::text),
                               ('measured', (i.is_slow is not null)::text), ('slow', i.is_slow::text),
                               ('disputed', i.is_disputed::text)) t (name, value)
         where t.value is not null group by 1, 2, 3
        union all -- such a pair is often rare, although both of its values are common
        select i.since, t.name, t.value, bit_or(i.slices)
          from party i, lateral (values ('merchant/provider', i.merchant_id || '/' || i.provider_id),
                                        ('merchant/currency', i.merchant_id || '/' || i.currency),
                                        ('provider/currency', i.provider_id || '/' || i.currency),
                                        ('merchant/status', i.merchant_id || '/' || i.status),
                                        ('provider/status', i.provider_id || '/' || i.status),
                                        ('currency/status', i.currency || '/' || i.status)) t (name, value)
         where t.value is not null group by 1, 2, 3),
    term (since, field, term, slices) as (
        select t.since, 'tag', tekil.tag_term(t.name, t.value), bit_or(t.slices) from tagged t group by 1, 3
        union all
        select i.since, 'merchant', i.merchant_id, bit_or(i.slices) from party i group by 1, 3
        union all
        select i.since, 'provider', i.provider_id, bit_or(i.slices) from party i group by 1, 3
        union all
        select i.since, 'account', i.account_id, bit_or(i.slice) from item i group by 1, 3
        union all -- in ten-thousandths of the major unit, so that one range serves every currency
        select i.since, 'amount', least(i.minor, most / c.scale) * c.scale, bit_or(i.slice)
          from (select since, slice, currency, amount_minor as minor from item
                union all
                select since, slice, currency, captured_minor from item where captured_minor is not null
                union all
                select since, slice, currency, corrected_minor from item where corrected_minor is not null) i
          join (select x.code, (10 ^ (4 - x.exponent))::bigint as scale from tekil.currency x order by x.code offset 0) c
            on c.code = i.currency
         group by 1, 3
        union all -- times are in minutes since 1970
        select i.since, 'retried', floor(date_part('epoch', k.at) / 60)::bigint, bit_or(i.slice)
          from item i, lateral (select e.at from tekil.key_event e
                                 where e.merchant_id = i.merchant_id and e.idempotency_key = i.idempotency_key
                                   and e.kind in ('duplicate', 'replay', 'mismatch') offset 0) k
         group by 1, 3
        union all
        select i.since, t.field, coalesce(floor(date_part('epoch', t.at) / 60)::bigint, most), bit_or(i.slice)
          from item i, lateral (values ('unknown_since', i.unknown_at), ('unknown_until', i.completed_at)) t (field, at)
         where i.unknown_at is not null group by 1, 2, 3),
    stored as (
        insert into tekil.payment_segment_term as s (since, field, low, high, slices, terms, term_slices)
        select t.since, t.field, min(t.term), max(t.term), bit_or(t.slices), array_agg(t.term order by t.term),
               array_agg(t.slices order by t.term)
          from (select t.*, (row_number() over (partition by t.since, t.field order by t.term) - 1) / case when is_new then 240 else 1 end as run
                  from term t
                 where is_new or t.slices & ~(select k.slices from tekil.slices_with_term(t.since, t.field, t.term, t.term) k) <> 0) t
         group by t.since, t.field, t.run, t.term = most
        on conflict on constraint payment_segment_term_pkey -- a row of one term, whose arrays are never read
        do update set slices = s.slices | excluded.slices),
    -- A merchant's invoices and keys usually ascend, so one range for each is narrow.
    bound as (
        select i.since, left(min(i.invoice_id), 48) as invoice_low, left(max(i.invoice_id), 48) || chr(1) as invoice_high,
               left(min(i.idempotency_key), 48) as key_low, left(max(i.idempotency_key), 48) || chr(1) as key_high
          from item i
         where is_new or exists (select from tekil.payment_segment g
                                  where g.since = i.since
                                    and not (tekil.has_prefix(g.invoice_lows, g.invoice_highs, i.invoice_id)
                                             and tekil.has_prefix(g.key_lows, g.key_highs, i.idempotency_key)) offset 0)
         group by i.since, i.merchant_id % 128)
    update tekil.payment_segment g
       set invoice_lows = array(select x from unnest(g.invoice_lows || b.invoice_lows) x order by x),
           invoice_highs = array(select x from unnest(g.invoice_highs || b.invoice_highs) x order by x),
           key_lows = array(select x from unnest(g.key_lows || b.key_lows) x order by x),
           key_highs = array(select x from unnest(g.key_highs || b.key_highs) x order by x)
      from (select since, array_agg(invoice_low) as invoice_lows, array_agg(invoice_high) as invoice_highs,
                   array_agg(key_low) as key_lows, array_agg(key_high) as key_highs from bound group by since) b
     where g.since = b.since;
end
$$;

-- Applies up to `batch` logged changes to their segments, and returns how many it took. A payment without a segment needs nothing.
create or replace function tekil.apply_segment_changes(batch int) returns int
    language plpgsql
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    most constant bigint := 9e18;
    first constant timestamptz := (select min(g.since) from tekil.payment_segment g);
    last constant timestamptz := (select g.until from tekil.payment_segment g order by g.since desc limit 1);
    taken int;
    times timestamptz[];
begin
    with deleted as (
        delete from tekil.payment_segment_change c
         where c.ctid = any (array(select x.ctid from tekil.payment_segment_change x order by x.created_at limit batch))
        returning c.created_at)
    select count(*), array_agg(distinct d.created_at) filter (where d.created_at >= first and d.created_at < last)
      into taken, times from deleted d;
    if times is null then
        return taken;
    end if;
    perform tekil.add_segment_terms(times, array(select t + interval '1 microsecond' from unnest(times) t), false);

    -- "Still Unknown" is the one term that is taken back, because it matches every later period.
    update tekil.payment_segment_term t set slices = t.slices & ~ended.slices
      from (select g.since, bit_or(tekil.slice_bit(at, g.edges)) as slices
              from unnest(times) at
             cross join lateral (select x.since, x.edges || x.until as edges from tekil.payment_segment x
                                  where x.since <= at order by x.since desc limit 1) g
             where case when tekil.slice_bit(at, g.edges)
                             & (select k.slices from tekil.slices_with_term(g.since, 'unknown_until', most, most) k) <> 0
                        then not exists (select from tekil.payment p
                                          where p.created_at >= g.edges[width_bucket(at, g.edges)]
                                            and p.created_at < g.edges[width_bucket(at, g.edges) + 1] and p.completed_at is null) end
             group by g.since) ended
     where t.field = 'unknown_until' and t.since = ended.since and t.high = most;
    return taken;
end
$$;

-- The creation times of the payments whose invoice or key matches a LIKE pattern for a prefix, or null if there are many. With the limit
-- at the root of the table's size, reading few from the index costs about as much as finding a page of many by time.
create or replace function tekil.few_with_prefix(of_field text, pattern text) returns timestamptz[]
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set enable_bitmapscan = off
    set enable_sort = off
    set jit = off
as $$
declare
    few constant int := (select sqrt(40 * greatest(c.reltuples, 1000)) from pg_class c where c.oid = 'tekil.payment'::regclass);
    times timestamptz[];
begin
    if of_field = 'invoice' then
        times := array(select p.created_at from tekil.payment p where p.invoice_id like pattern order by p.invoice_id using ~<~ limit few);
        return case when cardinality(times) < few then times end;
    end if;
    -- This index has no time, so each match costs a page of the table.
    if exists (select from tekil.payment_by_key p where p.idempotency_key like pattern offset few / 2) then
        return null;
    end if;
    return array(select p.created_at from tekil.payment_by_key p where p.idempotency_key like pattern);
end
$$;

-- Whether a text with this prefix lies in one of a segment's ranges: more of them start before its end than end before its start.
-- The ranges hold the first 48 characters, and each high has chr(1) appended.
create or replace function tekil.has_prefix(lows text[], highs text[], prefix text) returns boolean
    language sql immutable
    return width_bucket(rpad(prefix, 48, chr(1114111)) collate "C", lows) > width_bucket(left(prefix, 48) collate "C", highs);

-- Logs a retry of a payment's key, or a booking that changes what it cost. Like Insights, it skips the payment's first 20 seconds.
create or replace function tekil.log_segment_change() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
begin
    if tg_table_name = 'key_event' then
        insert into tekil.payment_segment_change (created_at)
        select p.created_at
          from (select x.merchant_id, x.created_at from tekil.payment_by_key x where x.idempotency_key = new.idempotency_key offset 0) p
         where p.merchant_id = new.merchant_id and p.created_at < clock_timestamp() - interval '20 seconds';
    else
        insert into tekil.payment_segment_change (created_at) select p.created_at from tekil.payment p where p.operation_id = new.operation_id;
    end if;
    return null;
end
$$;

-- The bit of the slice that holds this time, in the segment with these edges.
create or replace function tekil.slice_bit(at timestamptz, edges timestamptz[]) returns bigint
    language sql immutable
    return 1::bigint << (width_bucket(at, edges) - 1);

-- One row: the slices of a segment that have a term of this field in [lowest, highest]. It has no SET clause, so that it is inlined.
create or replace function tekil.slices_with_term(segment timestamptz, of_field text, lowest bigint, highest bigint)
    returns table (slices bigint)
    language sql stable
as $$
    select coalesce(pg_catalog.bit_or(
               case when t.low >= lowest and t.high <= highest then t.slices
                    else (select pg_catalog.bit_or(s) from pg_catalog.unnest(t.term_slices[
                              pg_catalog.width_bucket(lowest - 1, t.terms) + 1 : pg_catalog.width_bucket(highest, t.terms)]) s) end), 0)
      from tekil.payment_segment_term t
     where t.field = of_field and t.since = segment and t.high >= lowest and t.low <= highest
$$;

-- The term for a filter that compares a text, such as ('currency', 'EUR'). A collision only makes a filter read more slices.
create or replace function tekil.tag_term(name text, value text) returns bigint
    language sql immutable
    return ('x' || left(md5(name || ':' || value), 15))::bit(60)::bigint;

-- The ranges of terms that a payment must have to pass the filter that `hints` describes; see console.payment_windows.
-- The cheapest to look up come first.
create or replace function tekil.wanted_terms(hints jsonb) returns table (field text, lowest bigint, highest bigint)
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
as $$
declare
    most constant bigint := 9e18;
    minute constant numeric := 60e6;
    merchant bigint; -- 0 for an unknown name
    provider bigint;
begin
    if hints ? 'merchant' then
        merchant := coalesce((select m.merchant_id from tekil.merchant m where m.name = hints ->> 'merchant'), 0);
    end if;
    if hints ? 'provider' then
        provider := coalesce((select v.provider_id from tekil.provider v where v.name = hints ->> 'provider'), 0);
    end if;
    return query
    select t.field, least(coalesce(t.lowest, -most), most)::bigint, least(coalesce(t.highest, most), most)::bigint
      from (select 'tag', x.term, x.term
              from jsonb_each_text(hints) h, tekil.tag_term(h.key, h.value) x (term)
             where h.key in ('currency', 'type', 'status', 'reason', 'refund', 'refunded', 'checkout', 'measured', 'slow', 'disputed')
            union all
            select 'tag', x.term, x.term
              from (values ('merchant/provider', merchant || '/' || provider), ('merchant/currency', merchant || '/' || (hints ->> 'currency')),
                           ('provider/currency', provider || '/' || (hints ->> 'currency')),
                           ('merchant/status', merchant || '/' || (hints ->> 'status')),
                           ('provider/status', provider || '/' || (hints ->> 'status')),
                           ('currency/status', (hints ->> 'currency') || '/' || (hints ->> 'status'))) h (name, value),
                   tekil.tag_term(h.name, h.value) x (term)
             where h.value is not null
            union all
            select h.field, h.id, h.id from (values ('merchant', merchant), ('provider', provider)) h (field, id) where h.id is not null
            union all
            select r.*
              from jsonb_to_record(hints) h (retried_from bigint, retried_before bigint, unknown_from bigint, unknown_before bigint,
                       account bigint, account_from bigint, account_to bigint, amount numeric, amount_over numeric, amount_from numeric,
                       amount_under numeric, amount_to numeric),
                   lateral (values
                       ('retried', floor(h.retried_from / minute), floor((h.retried_before - 1) / minute)),
                       ('unknown_until', floor(h.unknown_from / minute), null),
                       ('unknown_since', null, floor((h.unknown_before - 1) / minute)),
                       ('account', greatest(h.account, h.account_from), least(h.account, h.account_to)),
                       ('amount', greatest(h.amount * 10000, h.amount_from * 10000, h.amount_over * 10000 + 1),
                                  least(h.amount * 10000, h.amount_to * 10000, h.amount_under * 10000 - 1))) r (field, lowest, highest)
             where coalesce(r.lowest, r.highest) is not null) t (field, lowest, highest);
end
$$;
