-- Finds the payment or refund of a line by the references that it carries.

-- Says of lines that no key names which payment or refund they are about.
create or replace function tekil.name_by_reference(provider_id bigint, line_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.name_lines(provider_id, line_ids);
    if exists (select from tekil.file_lines(null, line_ids) l where l.kind in ('refund', 'void')) then
        perform tekil.pair_refunds(line_ids);
    end if;
end
$$;
grant execute on function tekil.name_by_reference(bigint, bigint[]) to tekil_engine;

-- Ties lines to the refunds and payments that the provider's or the acquirer's references name: a refund first, then a
-- payment of the lines' days, then any.
create or replace function tekil.name_lines(provider bigint, line_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    nameless bigint[];
    refunds bigint[];
    day_from timestamptz;
    day_to timestamptz;
begin
    select min(l.event_at) - interval '1 day', max(l.event_at) + interval '1 day',
           array_agg(l.line_id) filter (where l.payment_id is null),
           array_agg(l.line_id) filter (where l.kind in ('refund', 'refund_reversal', 'void'))
      into day_from, day_to, nameless, refunds
      from tekil.settlement_line l where l.line_id = any (line_ids);
    if refunds is not null then
        update tekil.settlement_line l
           set refund_id = f.refund_id, payment_id = f.operation_id, named_by = 'modification'
          from tekil.find_refunds(provider, refunds) f where l.line_id = f.line_id;
        nameless := (select array_agg(l.line_id) from tekil.settlement_line l
                      where l.line_id = any (nameless) and l.payment_id is null);
    end if;
    for pass in case when day_from is null then 2 else 1 end .. 2 loop
        exit when nameless is null;
        update tekil.settlement_line l set payment_id = f.operation_id, named_by = f.named_by
          from tekil.find_by_reference(provider, nameless, case pass when 1 then day_from end, day_to) f
         where l.line_id = f.line_id;
        nameless := (select array_agg(l.line_id) from tekil.settlement_line l
                      where l.line_id = any (nameless) and l.payment_id is null);
    end loop;
    if nameless is not null then
        perform tekil.name_dispute_lines(provider, nameless);
        perform tekil.name_by_match(provider, nameless);
    end if;
end
$$;
grant execute on function tekil.name_lines to tekil_engine;

-- Which payments the provider's or the acquirer's references of these lines name. Null times: all payments, and then
-- only the provider's references count, and the acquirer's of money that was returned.
create or replace function tekil.find_by_reference(provider_id bigint, line_ids bigint[], made_from timestamptz,
    made_to timestamptz) returns table (line_id bigint, operation_id uuid, named_by text)
    language sql stable
    set search_path = pg_catalog
    set jit = off
as $$
    select * from tekil.find_among(line_ids, made_from, made_to, tekil.payments_with_references(
        provider_id, array(select distinct w.reference from tekil.line_references(line_ids) w
                            where made_from is not null or w.named_by = 'provider'
                               or w.ends_unknown and w.amount_minor < 0), made_from, made_to))
$$;
grant execute on function tekil.find_by_reference(bigint, bigint[], timestamptz, timestamptz) to tekil_engine;

-- The references by which these lines, if they have no payment yet, may name one. An authorisation code, six
-- characters, names no payment whose outcome is not known: it would end it by chance. The amount is negative for every
-- line that follows a charge, such as a refund or its reversal.
create or replace function tekil.line_references(line_ids bigint[])
    returns table (line_id bigint, amount_minor bigint, currency text, event_at timestamptz, instalment smallint,
                   instalments smallint, named_by text, reference text, ends_unknown boolean)
    language sql stable
begin atomic
    select l.line_id,
           case when l.kind in ('refund_reversal', 'chargeback_reversal') then -l.amount_minor else l.amount_minor end,
           l.currency, l.event_at, l.instalment, l.instalments, r.named_by, r.reference, r.ends_unknown
      from unnest(line_ids) as i (line_id)
     cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
     cross join lateral (values ('provider', l.provider_ref, true), ('provider', l.original_ref, true),
                                ('acquirer', l.other_refs ->> 'arn', true), ('acquirer', l.other_refs ->> 'rrn', true),
                                ('acquirer', l.other_refs ->> 'authCode', false)) r (named_by, reference, ends_unknown)
     where l.payment_id is null and r.reference <> '';
end;
grant execute on function tekil.line_references to tekil_engine;

-- A provider's payments that have one of these references, of those created between two times or, with null, of all.
-- No index has a payment's own reference, so that finishing a payment stays cheap. A prepared charge has its reference
-- as a key. A few other references are looked up in the bloom indexes of the payments' history, and among the payments
-- that may have got one without a change of state. Many take one pass: over the payments of that time, or the history.
create or replace function tekil.payments_with_references(provider bigint, refs text[], made_from timestamptz,
    made_to timestamptz) returns uuid[]
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    few constant int := 32; -- a lookup reads about a fiftieth of the pages of a pass
    quiet constant int := 5000; -- so many payments take no longer to read than a lookup
    candidates uuid[];
begin
    select array_agg(c.operation_id) filter (where c.operation_id is not null),
           array_agg(r.reference) filter (where c.operation_id is null)
      into candidates, refs
      from unnest(refs) r (reference)
      left join lateral (select x.operation_id from tekil.prepared_charge x
                          where x.provider_id = provider and x.reference = r.reference offset 0) c on true;
    if refs is not null and made_from is not null
       and (cardinality(refs) > few or not exists (select from tekil.payment p
                                                    where p.created_at between made_from and made_to offset quiet)) then
        candidates := candidates || array(
            select p.operation_id from tekil.payment p
             where p.created_at between made_from and made_to and p.provider_reference = any (refs));
    elsif refs is not null then
        candidates := candidates || array(
            select p.operation_id from tekil.idempotency_record r
             cross join lateral (select * from tekil.payment x where x.operation_id = r.operation_id offset 0) p
             where r.status in ('Processing', 'Unknown') and r.provider_id = provider
               and p.provider_reference = any (refs)
            union all
            select p.operation_id from tekil.payment p
             where p.stage in ('AwaitingCustomer', 'Authorized', 'Processing', 'Unknown')
               and p.provider_reference = any (refs));
        if cardinality(refs) <= few then
            candidates := candidates || array(
                select h.operation_id from tekil.payment_reference h where h.provider_reference = any (refs));
        else
            candidates := candidates || array(
                select h.operation_id from (select * from tekil.payment_reference offset 0) h
                 where h.provider_reference = any (refs));
        end if;
    end if;
    if exists (select from tekil.bank_reference) then
        candidates := candidates || array(
            select coalesce((select s.payment_id from tekil.payment_step s where s.operation_id = k.operation_id),
                            k.operation_id)
              from unnest(refs) r (reference) cross join lateral tekil.operations_known_as(r.reference) k);
    end if;
    return array(select p.operation_id from (select distinct unnest(candidates)) c (id)
                  cross join lateral (select * from tekil.payment x where x.operation_id = c.id offset 0) p
                  where p.provider_id = provider);
end
$$;
grant execute on function tekil.payments_with_references to tekil_engine;

-- Which of these distinct payments the lines' references name. The provider's own reference is enough. An acquirer's
-- recurs after a while, so the payment must also fit the line, and a sale's reference must be unique on both sides.
-- An authorization code counts only if no other reference names a payment, and never where it could end an open
-- payment or refund.
create or replace function tekil.find_among(line_ids bigint[], made_from timestamptz, made_to timestamptz,
    payment_ids uuid[]) returns table (line_id bigint, operation_id uuid, named_by text)
    language sql stable
    set search_path = pg_catalog
    set enable_nestloop = off
    set enable_hashjoin = on
    set jit = off
as $$
    with wanted as materialized (select * from tekil.line_references(line_ids)),
    candidates as materialized (
        select * from tekil.references_of_payments(payment_ids) p
         where made_from is null or p.created_at between made_from and made_to),
    found as (
        select w.line_id, n.named_by, p.operation_id, w.amount_minor < 0 as follows_charge, w.ends_unknown,
               bool_or(w.ends_unknown) over (partition by w.line_id) as has_more_than_code,
               -- Instalments of one charge share its reference.
               count(*) over (partition by n.named_by, w.reference, p.operation_id, w.instalment, w.amount_minor < 0)
                   as lines
          from wanted w
          join candidates p on p.reference = w.reference and (p.is_own or p.is_code <> w.ends_unknown)
         cross join lateral (select case when p.is_own then w.named_by else 'acquirer' end as named_by) n
         where (w.ends_unknown or p.status = 'Completed' and (w.amount_minor > 0 or p.refund_held_minor = 0))
           and (n.named_by = 'provider'
                or p.currency = w.currency
                   and tekil.payment_fits_line(p.money, p.created_at, w.amount_minor, w.event_at, w.instalments,
                                               w.reference, not w.ends_unknown, made_from is not null)))
    select f.line_id, (array_agg(f.operation_id))[1], max(f.named_by)
      from found f
     where (f.named_by = 'provider' or f.follows_charge or f.lines = 1) and f.ends_unknown = f.has_more_than_code
     group by f.line_id having count(distinct f.operation_id) = 1
$$;
grant execute on function tekil.find_among to tekil_engine;

-- One row for each reference of these payments: their own, and those that a gateway added. Statements inline it.
create or replace function tekil.references_of_payments(payment_ids uuid[])
    returns table (operation_id uuid, status text, created_at timestamptz, currency text, money bigint,
                   refund_held_minor bigint, reference text, is_own boolean, is_code boolean)
    language sql stable
begin atomic
    select p.operation_id, p.status, p.created_at, p.currency, coalesce(p.captured_minor, p.amount_minor),
           p.refund_held_minor, n.reference, n.is_own, n.is_code
      from unnest(payment_ids) i (id)
     cross join lateral (select x.operation_id, x.provider_reference, x.status, x.created_at, x.currency,
                                x.refund_held_minor, x.captured_minor, x.amount_minor
                           from tekil.payment x where x.operation_id = i.id offset 0) p
     cross join lateral (select p.provider_reference as reference, true as is_own, null::boolean as is_code
                         union all
                         select b.reference collate "default", false, b.is_authorization_code
                           from tekil.bank_reference b where b.object_id = i.id offset 0) n;
end;
grant execute on function tekil.references_of_payments to tekil_engine;

-- Whether a payment's amount and time fit a line that shares a recurring reference with it. A refund or chargeback may
-- be partial and come much later, which needs a reference as long as an RRN. Any other line needs a payment of the
-- file's days, and its whole amount or one instalment. One expression, so that statements inline it.
create or replace function tekil.payment_fits_line(paid_minor bigint, paid_at timestamptz, line_minor bigint,
    line_at timestamptz, instalments smallint, reference text, is_code boolean, is_of_files_days boolean)
    returns boolean
    language sql stable parallel safe
return case when line_minor < 0 and not is_code and length(reference) >= 10
            then -line_minor <= paid_minor
                 and (line_at is null or paid_at between line_at - interval '540 days' and line_at + interval '1 day')
            else is_of_files_days
                 and (not is_code or line_at is null
                      or paid_at between line_at - interval '1 day' and line_at + interval '1 day')
                 and (paid_minor = abs(line_minor)
                      or instalments > 1 and abs(line_minor - paid_minor / instalments) < instalments) end;
grant execute on function tekil.payment_fits_line to tekil_engine;

-- Which refunds the references of these lines name. One that may recur also needs the refund's money and time, and
-- must not be the payment's own, which many banks repeat on each of its refunds.
create or replace function tekil.find_refunds(provider_id bigint, line_ids bigint[])
    returns table (line_id bigint, refund_id uuid, operation_id uuid)
    language sql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
    select l.line_id, (array_agg(r.refund_id))[1], (array_agg(r.operation_id))[1]
      from unnest(line_ids) as i (line_id)
     cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
     cross join lateral (
           select * from (values (l.provider_ref, true), (l.other_refs ->> 'modification', true),
                                 (l.other_refs ->> 'rrn', false), (l.other_refs ->> 'arn', false)) x (reference, is_own)
            where x.reference <> '' offset 0) w
     cross join lateral (select * from tekil.operations_known_as(w.reference) offset 0) k
     cross join lateral (select * from tekil.refund x where x.refund_id = k.operation_id offset 0) r
     where l.kind in ('refund', 'refund_reversal', 'void') and l.refund_id is null
       and r.provider_id = find_refunds.provider_id and k.known_by <> 'authorization_code'
       and (w.is_own and k.known_by <> 'other_reference'
            or (r.currency, r.amount_minor) = (l.currency, abs(l.amount_minor))
               and r.operation_id = coalesce(l.payment_id, r.operation_id)
               and (l.event_at is null
                    or r.created_at between l.event_at - interval '30 days' and l.event_at + interval '1 day')
               and not tekil.has_reference(r.operation_id, array[w.reference]))
     group by l.line_id having count(distinct r.refund_id) = 1
$$;
grant execute on function tekil.find_refunds(bigint, bigint[]) to tekil_engine;

-- Whether the provider has given a payment or refund one of these references, as its own or as a further one.
create or replace function tekil.has_reference(id uuid, refs text[]) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
as $$
begin
    return exists (select from tekil.payment p where p.operation_id = id and p.provider_reference = any (refs))
        or exists (select from tekil.refund r where r.refund_id = id and r.provider_reference = any (refs))
        or exists (select from (select * from tekil.bank_reference x where x.object_id = id offset 0) b
                    where b.reference = any (refs) and not b.is_authorization_code);
end
$$;
grant execute on function tekil.has_reference to tekil_engine;

-- Fills in the operation ids of lines that name an operation of this provider by its order number. The arrays have an
-- element for each line.
create or replace function tekil.resolve_order_numbers(provider bigint, inout operation_ids uuid[],
    inout operation_refs text[], merchant_refs text[], provider_refs text[], original_refs text[])
    language plpgsql stable
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
begin
    if not exists (select from tekil.provider v where v.provider_id = provider and v.kind = 'generic')
       or not exists (select from unnest(operation_refs || merchant_refs || provider_refs || original_refs) r (text)
                       where length(r.text) = 20) then
        return;
    end if;
    select array_agg(coalesce(n.operation_id, g.id) order by g.place),
           array_agg(coalesce(n.operation_id::text, g.own) order by g.place)
      into operation_ids, operation_refs
      from unnest(operation_ids, operation_refs, merchant_refs, provider_refs, original_refs)
           with ordinality as g (id, own, merchant, provider_ref, original, place)
      left join lateral (
           select o.operation_id from (values (g.own), (g.merchant), (g.provider_ref), (g.original)) w (number)
            cross join lateral tekil.operation_of_order(w.number) o
            where g.id is null and length(w.number) = 20 and o.provider_id = provider limit 1) n on true;
end
$$;
grant execute on function tekil.resolve_order_numbers to tekil_engine;

-- The payment that a merchant's reference means, of perhaps several tries for one order; no row where two fit equally.
-- Best is the one whose provider reference the line has; then one that is not yet known by any, with the same money; then
-- what failed; last, what the provider knows by another reference: a second charge of the same order. Two merchants may
-- have one number: where it fits payments of both, only the provider's reference tells.
-- charge_ref is the provider's of the charge that the line speaks of, null where it tells none. own_ref is that of what gives money back,
-- where many sources write the charge's: money comes back of a try that failed last of all.
-- Its text has no settings of its own, so that a statement over a batch takes it in.
create or replace function tekil.payment_of_reference(provider_id bigint, merchant_ref text, charge_ref text, own_ref text,
    amount_minor bigint, currency text) returns setof uuid
    language sql stable
begin atomic
    select (array_agg(c.operation_id))[1]
      from (select p.operation_id, rank() over (order by r.place) as best, r.place,
                   min(p.merchant_id) filter (where m.fits) over () is distinct from max(p.merchant_id) filter (where m.fits) over ()
                       as is_shared
              from tekil.payment p
              cross join lateral (select (p.currency, coalesce(p.captured_minor, p.amount_minor)) is not distinct from
                                         (payment_of_reference.currency, abs(payment_of_reference.amount_minor)) as fits,
                                         p.provider_reference is null or payment_of_reference.charge_ref is null as is_free) m
              cross join lateral (select case when p.provider_reference in (payment_of_reference.charge_ref, payment_of_reference.own_ref)
                                                   or payment_of_reference.own_ref is not null
                                                      and exists (select from tekil.settlement_line s
                                                                   where s.payment_id = p.operation_id and s.kind = 'sale'
                                                                     and s.provider_ref = payment_of_reference.own_ref) then 1
                                              when m.is_free and m.fits and p.status <> 'Failed' then 2
                                              when m.is_free and p.status <> 'Failed' then 3
                                              when m.is_free and m.fits then 4
                                              when p.status <> 'Failed' then 5 else 6 end as place) r
             where p.invoice_id = payment_of_reference.merchant_ref and p.provider_id = payment_of_reference.provider_id) c
     where c.best = 1 and (c.place = 1 or not c.is_shared)
    having count(*) = 1;
end;
grant execute on function tekil.payment_of_reference(bigint, text, text, text, bigint, text) to tekil_engine;

-- Says of lines that name no payment which one they are about, by another line that has one: what speaks of a charge that people have
-- matched is about that payment, and what names only a dispute is about its chargeback's. References come again after a while.
create or replace function tekil.name_by_match(provider_id bigint, line_ids bigint[]) returns void
    language sql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
    update tekil.settlement_line l set payment_id = m.payment_id, named_by = 'hand'
      from tekil.settlement_match m join tekil.settlement_line s on s.line_id = m.line_id
     where l.line_id = any (line_ids) and l.payment_id is null and m.rule = 'by_hand'
       and s.provider_id = name_by_match.provider_id and s.kind = 'sale' and s.currency = l.currency
       and s.provider_ref in (l.provider_ref, l.original_ref)
       and (l.kind <> 'sale' or l.amount_minor = s.amount_minor and l.event_at between s.event_at - interval '7 days' and s.event_at + interval '7 days');
    update tekil.settlement_line l set payment_id = b.payment_id, named_by = case b.named_by when 'hand' then 'hand' else 'provider' end
      from tekil.settlement_line b
     where l.line_id = any (line_ids) and l.payment_id is null and l.kind = 'chargeback_reversal'
       and b.provider_id = name_by_match.provider_id and b.kind = 'chargeback' and b.payment_id is not null and b.line_id < l.line_id
       and (b.provider_ref in (l.provider_ref, l.original_ref) or b.original_ref = l.original_ref);
$$;
grant execute on function tekil.name_by_match(bigint, bigint[]) to tekil_engine;
