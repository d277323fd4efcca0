-- needs: console/version segments/wanted_terms segments/slices_with_term segments/slice_bit segments/has_prefix customers/customer_payments_between payments/payment_by_key
-- The slices of a row of console.payment_windows that can hold a match, in the list's order. Without hints it is the whole window.
create function console.payment_spans(first timestamptz, last timestamptz, hints jsonb) returns table (since timestamptz, until timestamptz)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    start timestamptz;
    segments timestamptz[]; -- those that are left, and the slices of each
    masks bigint[];
    prefixes jsonb;
    wanted record;
begin
    if hints is null then
        since := first;
        until := last;
        return next;
        return;
    end if;
    start := (select max(g.since) from tekil.payment_segment g where g.since <= first);
    prefixes := (select jsonb_object_agg(h.key, regexp_replace(left(h.value, -1), '\\(.)', '\1', 'g'))
                   from jsonb_each_text(hints) h where h.key in ('invoice_prefix', 'key_prefix', 'word_prefix'));
    select array_agg(g.since), array_agg(-1) into segments, masks
      from tekil.payment_segment g
     where g.since >= start and g.since < last
       and (prefixes ->> 'invoice_prefix' is null or tekil.has_prefix(g.invoice_lows, g.invoice_highs, prefixes ->> 'invoice_prefix'))
       and (prefixes ->> 'key_prefix' is null or tekil.has_prefix(g.key_lows, g.key_highs, prefixes ->> 'key_prefix'))
       and (prefixes ->> 'word_prefix' is null or tekil.has_prefix(g.invoice_lows, g.invoice_highs, prefixes ->> 'word_prefix'));
    if hints ? 'word' then -- which is also a key
        select segments || array_agg(g.since), masks || array_agg(tekil.slice_bit(p.created_at, g.edges)) into segments, masks
          from (select x.created_at from tekil.payment_by_key x where x.idempotency_key = hints ->> 'word' offset 0) p
         cross join lateral (select x.since, x.edges from tekil.payment_segment x where x.since <= p.created_at order by x.since desc limit 1) g
         where p.created_at >= first and p.created_at < last;
    end if;
    for wanted in select * from tekil.wanted_terms(hints) loop
        select array_agg(s.since), array_agg(s.mask & t.slices) into segments, masks
          from unnest(segments, masks) s (since, mask), tekil.slices_with_term(s.since, wanted.field, wanted.lowest, wanted.highest) t
         where s.mask & t.slices <> 0;
    end loop;
    if hints ? 'customer' then
        select array_agg(s.since), array_agg(s.mask & t.slices) into segments, masks
          from unnest(segments, masks) s (since, mask)
         cross join lateral (select x.until, x.edges from tekil.payment_segment x where x.since = s.since offset 0) g
         cross join lateral (select bit_or(tekil.slice_bit(p.created_at, g.edges)) as slices
                               from tekil.customer_payments_between(hints ->> 'customer', s.since, g.until) p) t
         where s.mask & t.slices <> 0;
    end if;

    return query
    with candidate as (
        select s.since, s.mask from unnest(segments, masks) s (since, mask)
        union all
        select g.since, tekil.slice_bit(c.created_at, g.edges)
          from tekil.payment_segment_change c
         cross join lateral (select x.since, x.edges from tekil.payment_segment x where x.since <= c.created_at order by x.since desc limit 1) g
         where c.created_at >= first and c.created_at < last)
    select greatest(g.edges[i], first), least(g.edges[i + 1], last)
      from (select c.since, bit_or(c.mask) as mask from candidate c group by c.since) s
     cross join lateral (select x.edges || x.until as edges from tekil.payment_segment x where x.since = s.since offset 0) g
     cross join generate_series(1, cardinality(g.edges) - 1) i
     where s.mask & (1::bigint << (i - 1)) <> 0 and greatest(g.edges[i], first) < least(g.edges[i + 1], last)
     order by case when hints ? 'newest_first' then g.edges[i] end desc, g.edges[i];
end
$$;
revoke all on function console.payment_spans from public;
grant execute on function console.payment_spans to tekil_support, tekil_auditor, tekil_admin;
