-- needs: segments/tag_term segments/slice_bit segments/slices_with_term segments/has_prefix cost/payment_cost insights/provider_response insights/disputed_payment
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
                    case when p.stage is distinct from 'Canceled' then p.status end as status,
                    case when p.status = 'Failed' then coalesce(p.decline_code, p.failure_code) end as reason,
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
               from tekil.payment p where p.created_at >= r.since and p.created_at < r.until offset 0) p),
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
                select since, slice, currency, captured_minor from item where captured_minor is not null) i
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
revoke all on function tekil.add_segment_terms from public;
