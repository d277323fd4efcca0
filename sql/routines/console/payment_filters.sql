-- Narrows a filtered list of payments to the periods and ids that can match.

-- Disjoint periods [since, until), in the list's order, that hold every payment that can pass a filter. console.payment_spans narrows each.
-- `hints` describes the filter, and sql/console/payments/list.sql has its members. Leaving one out only makes the periods wider.
-- The column `narrow_by` repeats it for a period that has segments.
create function console.payment_windows(hints jsonb) returns table (since timestamptz, until timestamptz, narrow_by jsonb)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
    set jit = off
as $$
declare
    tick constant interval := interval '1 microsecond';
    first constant timestamptz := coalesce(
        timestamptz 'epoch' + tick * greatest((hints ->> 'created_from')::bigint, (hints ->> 'cursor_from')::bigint), '-infinity');
    last constant timestamptz := coalesce(
        timestamptz 'epoch' + tick * least((hints ->> 'created_before')::bigint, (hints ->> 'cursor_to')::bigint + 1), 'infinity');
    is_newest_first constant boolean := hints ? 'newest_first';
    times timestamptz[];
    key_times timestamptz[];
begin
    if hints ? 'own_index' or hints - '{created_from,created_before,cursor_from,cursor_to,newest_first}'::text[] = '{}' then
        return query values (first, last, null::jsonb);
        return;
    end if;
    if hints ? 'invoice_prefix' then
        times := tekil.few_with_prefix('invoice', hints ->> 'invoice_prefix');
    end if;
    if times is null and hints ? 'key_prefix' then
        times := tekil.few_with_prefix('key', hints ->> 'key_prefix');
    end if;
    if times is null and hints ? 'word' then
        times := tekil.few_with_prefix('invoice', hints ->> 'word_prefix');
        key_times := tekil.few_with_prefix('key', hints ->> 'word_prefix');
        times := case when times is not null and key_times is not null then times || key_times end;
        -- Random keys fill every segment's range, so the ranges are only used for a word that begins many keys.
        hints := hints || jsonb_strip_nulls(jsonb_build_object('word_key_times', key_times));
    end if;
    if times is not null then
        return query select t, t + tick, null::jsonb from unnest(times) t where t >= first and t < last
                      group by t order by case when is_newest_first then t end desc, t;
        return;
    end if;

    return query
    with summarized as (
        select min(g.since) as since, max(g.until) as until
          from (select x.since, x.until, row_number() over (order by x.since desc) / 16 as part from tekil.payment_segment x) g group by g.part)
    select greatest(w.since, first), least(w.until, last), w.narrow_by
      from (select s.since, s.until, hints from summarized s
            union all
            select '-infinity', coalesce(min(s.since), 'infinity'), null from summarized s
            union all
            select max(s.until), 'infinity', null from summarized s having count(*) > 0) w (since, until, narrow_by)
     where greatest(w.since, first) < least(w.until, last)
     order by case when is_newest_first then w.since end desc, w.since;
end
$$;
grant execute on function console.payment_windows to tekil_support, tekil_auditor, tekil_admin;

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
       and (prefixes ->> 'word_prefix' is null or tekil.has_prefix(g.invoice_lows, g.invoice_highs, prefixes ->> 'word_prefix')
            or not hints ? 'word_key_times' and tekil.has_prefix(g.key_lows, g.key_highs, prefixes ->> 'word_prefix'));
    if hints ? 'word_key_times' then
        select segments || array_agg(g.since), masks || array_agg(tekil.slice_bit(p.created_at, g.edges)) into segments, masks
          from (select t::timestamptz from jsonb_array_elements_text(hints -> 'word_key_times') t) p (created_at)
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
grant execute on function console.payment_spans to tekil_support, tekil_auditor, tekil_admin;

-- The payments of this payment's customer, including itself. It also serves roles that read customers masked.
create function console.payments_beside(operation uuid) returns setof uuid
    language sql stable security definer rows 50
    set search_path = pg_catalog
as $$
    select o.operation_id
      from tekil.payment p join tekil.payment o on o.customer_id = p.customer_id
     where p.operation_id = payments_beside.operation
$$;
grant execute on function console.payments_beside(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The payments that a name identifies, and the kind of name: a provider's reference of the payment (reference) or of
-- its refund, a refund's id (refund), the id or key of a capture or cancellation (step), or a key that was refused
-- because this payment had paid the invoice (refused_key).
create function console.payments_known_as(name text) returns table (operation_id uuid, known_as text)
    language sql stable security definer rows 2
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
    select c.operation_id, 'reference' from tekil.payment_reference c where c.provider_reference = payments_known_as.name
    union
    select a.operation_id, 'reference' from tekil.provider v
      join tekil.charge_alias a on a.provider_id = v.provider_id and a.alias = payments_known_as.name
    union
    -- An Unknown payment may be told its reference without a change of state.
    select p.operation_id, 'reference' from tekil.payment p
     where p.operation_id = any (array(select r.operation_id from tekil.idempotency_record r
                                        where r.kind in ('payment', 'authorization', 'checkout') and r.status = 'Unknown'))
       and p.provider_reference = payments_known_as.name
    union
    select o.payment_id, case o.kind when 'refund' then 'refund' else 'reference' end
      from tekil.operations_known_as(payments_known_as.name) k
     cross join lateral (select * from tekil.operation x where x.operation_id = k.operation_id limit 1) o
     where o.payment_id is not null
    union
    select f.operation_id, 'refund' from tekil.refund f where f.refund_id = tekil.uuid_of(payments_known_as.name)
    union
    select o.payment_id, 'step' from tekil.payment_step o
     where o.operation_id = tekil.uuid_of(payments_known_as.name) and o.operation_id <> o.payment_id
    union
    select r.payment_id, 'step' from tekil.merchant m, tekil.key_record(m.merchant_id, payments_known_as.name) r
     where r.kind in ('capture', 'cancellation')
    union
    select k, 'refused_key' from tekil.refused_for(payments_known_as.name) k
$$;
grant execute on function console.payments_known_as(text) to tekil_support, tekil_auditor, tekil_admin;

-- The payments of the customer with this id, as given or in upper or lower case. A role that reads ids masked can look
-- up one that it knows, and learns no other.
create function console.payments_of_customer(customer text) returns setof uuid
    language sql stable security definer rows 50
    set search_path = pg_catalog
as $$
    select p.operation_id from tekil.customer_payments_between(customer, '-infinity', 'infinity') p
$$;
grant execute on function console.payments_of_customer(text) to tekil_support, tekil_auditor, tekil_admin;

-- The part of console.payments_of_customer that was created in [since, until).
create function console.payments_of_customer_between(customer text, since timestamptz, until timestamptz) returns setof uuid
    language plpgsql stable security definer rows 50
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
as $$
begin
    return query select p.operation_id from tekil.customer_payments_between(customer, since, until) p;
end
$$;
grant execute on function console.payments_of_customer_between to tekil_support, tekil_auditor, tekil_admin;

-- The payments of an invoice's customer, for roles that read customers masked. Name the invoice as "merchant/invoice".
create function console.payments_of_invoices_customer(invoice text) returns setof uuid
    language sql stable security definer rows 50
    set search_path = pg_catalog
as $$
    select o.operation_id
      from tekil.merchant m
     cross join lateral (select p.customer_id from tekil.payment p
                          where p.merchant_id = m.merchant_id and p.invoice_id = substr(invoice, length(m.name) + 2)
                            and p.customer_id is not null offset 0) c
      join tekil.payment o on o.customer_id = c.customer_id
     where starts_with(invoice, m.name || '/')
$$;
grant execute on function console.payments_of_invoices_customer(text) to tekil_support, tekil_auditor, tekil_admin;

-- The payments under an idempotency key, of every merchant. A search for the key in console.payment reads a whole index instead.
create function console.payments_with_key(key text) returns table (operation_id uuid)
    language sql stable security definer rows 2
    set search_path = pg_catalog
as $$
    select p.operation_id from tekil.payment_by_key p where p.idempotency_key = key
$$;
grant execute on function console.payments_with_key to tekil_support, tekil_auditor, tekil_admin;
