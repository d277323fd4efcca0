-- Finds the payment or refund of a line by the references that it carries.

-- Says of lines that no key names which payment or refund they are about, by the provider's or the acquirer's references: a
-- payment of the lines' days first, then any.
create or replace function tekil.name_by_reference(provider_id bigint, line_ids bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_seqscan = off
    set jit = off
as $$
declare
    provider constant bigint := name_by_reference.provider_id;
    nameless bigint[] := line_ids;
    day_from timestamptz;
    day_to timestamptz;
    has_refunds boolean;
begin
    select min(l.event_at) - interval '1 day', max(l.event_at) + interval '1 day', bool_or(l.kind in ('refund', 'refund_reversal', 'void'))
      into day_from, day_to, has_refunds
      from tekil.settlement_line l where l.line_id = any (line_ids);
    for pass in 1 .. 2 loop
        update tekil.settlement_line l set payment_id = f.operation_id, named_by = f.named_by
          from tekil.find_by_reference(provider, nameless, case pass when 1 then day_from end, day_to) f
         where l.line_id = f.line_id;
        nameless := array(select l.line_id from tekil.settlement_line l where l.line_id = any (nameless) and l.payment_id is null);
        exit when cardinality(nameless) = 0;
    end loop;
    if cardinality(nameless) > 0 then
        perform tekil.name_dispute_lines(provider, nameless);
        perform tekil.name_by_match(provider, nameless);
    end if;
    if has_refunds then
        update tekil.settlement_line l set refund_id = f.refund_id, payment_id = f.operation_id, named_by = 'modification'
          from tekil.find_refunds(provider, line_ids) f where l.line_id = f.line_id;
        perform tekil.pair_refunds(line_ids);
    end if;
end
$$;
grant execute on function tekil.name_by_reference(bigint, bigint[]) to tekil_engine;

-- Which payments the provider's own references of these lines name, one pass over payments for all of them: no index has
-- that column, so that finishing a payment stays cheap. The acquirer's references come again after a while, so there the
-- money must be the same and both sides unique; and an authorisation code, six characters, names no payment whose outcome is not
-- known: it would end it by chance. Null times: all payments.
create or replace function tekil.find_by_reference(provider_id bigint, line_ids bigint[], made_from timestamptz, made_to timestamptz)
    returns table (line_id bigint, operation_id uuid, named_by text)
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_nestloop = off
    set jit = off
as $$
    with wanted as materialized (
        select l.line_id, l.amount_minor, l.currency, l.event_at, l.instalment, l.instalments, r.named_by, r.reference, r.ends_unknown
          from unnest(line_ids) as i (line_id)
          cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
          cross join lateral (values ('provider', l.provider_ref, true), ('provider', l.original_ref, true),
                                     ('acquirer', l.other_refs ->> 'arn', true), ('acquirer', l.other_refs ->> 'rrn', true),
                                     ('acquirer', l.other_refs ->> 'authCode', false)) r (named_by, reference, ends_unknown)
         where l.payment_id is null and r.reference <> ''),
    found as (
        select w.line_id, w.named_by, p.operation_id,
               -- Instalments of one charge share its reference.
               count(*) over (partition by w.named_by, w.reference, p.operation_id, w.instalment) as lines
          from wanted w
          join tekil.payment p on p.provider_reference = w.reference
         where p.provider_id = find_by_reference.provider_id and (w.ends_unknown or p.status = 'Completed')
           and (made_from is null or p.created_at between made_from and made_to)
           and (w.named_by = 'provider'
                or made_from is not null and p.currency = w.currency
                   and (w.ends_unknown or w.event_at is null or p.created_at between w.event_at - interval '1 day' and w.event_at + interval '1 day')
                   and (coalesce(p.captured_minor, p.amount_minor) = w.amount_minor
                        or w.instalments > 1
                           and abs(w.amount_minor - coalesce(p.captured_minor, p.amount_minor) / w.instalments) < w.instalments)))
    select f.line_id, (array_agg(f.operation_id))[1], max(f.named_by)
      from found f where f.named_by = 'provider' or f.lines = 1
     group by f.line_id having count(distinct f.operation_id) = 1
$$;
grant execute on function tekil.find_by_reference(bigint, bigint[], timestamptz, timestamptz) to tekil_engine;

-- Which refunds the provider's references of these lines name, one pass over refunds for all of them.
create or replace function tekil.find_refunds(provider_id bigint, line_ids bigint[])
    returns table (line_id bigint, refund_id uuid, operation_id uuid)
    language sql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set enable_nestloop = off
    set jit = off
as $$
    with wanted as materialized (
        select l.line_id, r.reference
          from unnest(line_ids) as i (line_id)
          cross join lateral (select * from tekil.settlement_line x where x.line_id = i.line_id offset 0) l
          cross join lateral (values (l.provider_ref), (l.other_refs ->> 'modification')) r (reference)
         where l.kind in ('refund', 'refund_reversal', 'void') and l.refund_id is null and r.reference <> '')
    select w.line_id, (array_agg(r.refund_id))[1], (array_agg(r.operation_id))[1]
      from wanted w join tekil.refund r on r.provider_reference = w.reference
     where r.provider_id = find_refunds.provider_id
     group by w.line_id having count(distinct r.refund_id) = 1
$$;
grant execute on function tekil.find_refunds(bigint, bigint[]) to tekil_engine;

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

-- The charge that a settlement line names by an alias: in its provider reference, or else in its transaction id.
-- iyzico numbers payments and transactions separately, so one number can be both. It is no alias if it is a known
-- reference, if the line has a transaction id beside it, or if the line names another operation.
-- It has no settings of its own, so that a statement over a batch can inline it.
create or replace function tekil.aliased_charge(provider bigint, provider_ref text, transaction_ref text, named_operation uuid)
    returns table (reference text)
    language sql stable
begin atomic
    select a.reference from tekil.charge_alias a
     where a.provider_id = provider and a.alias = coalesce(provider_ref, transaction_ref)
       and (a.alias !~ '^[0-9]+$'
            or (provider_ref <> transaction_ref) is not true
               and not exists (select from tekil.charge_alias o where o.provider_id = provider and o.reference = provider_ref)
               and a.operation_id = coalesce((select r.operation_id from tekil.refund r where r.refund_id = named_operation),
                                             named_operation, a.operation_id))
    offset 0;
end;
grant execute on function tekil.aliased_charge(bigint, text, text, uuid) to tekil_engine;

-- Applies up to `most` aliases to the settlement lines that were imported before they were known. A line that named no
-- payment is matched and judged again, and its case ends. One whose case operators have ended stays as they left it.
-- It runs as the owner, because an engine cannot close a case or change a line's references.
create or replace function tekil.match_late_aliases(most int) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    late record;
    named bigint[];
begin
    for late in
        select a.*, p.currency, p.stage is not null as is_staged from tekil.charge_alias a join tekil.payment p on p.operation_id = a.operation_id
         where a.is_late limit most for no key update of a skip locked
    loop
        update tekil.charge_alias a set is_late = false where a.provider_id = late.provider_id and a.alias = late.alias;
        named := array(
            select l.line_id from tekil.settlement_line l
              join tekil.settlement_consequence c on c.file_id = l.file_id and c.line_id = l.line_id and not c.is_corrected
             where l.provider_id = late.provider_id and l.currency = late.currency and l.provider_ref in (late.alias, late.reference)
               and l.payment_id is null and l.kind in ('sale', 'refund', 'refund_reversal', 'chargeback')
               and (l.provider_ref = late.reference and late.is_staged
                    or exists (select from tekil.aliased_charge(l.provider_id, l.provider_ref, l.other_refs ->> 'modification', null)))
               and (c.state = 'pending' or exists (select from tekil.reconciliation_case k where k.line_id = l.line_id and k.state = 'open')
                    or c.outcome = 'other_traffic' or exists (select from tekil.settlement_posting s where s.line_id = l.line_id and s.part = 'other_traffic'))
             order by c.consequence_id for update of c);
        update tekil.settlement_line l set payment_id = late.operation_id, named_by = 'provider' where l.line_id = any (named);
        update tekil.settlement_line l
           set provider_ref = late.reference, other_refs = coalesce(l.other_refs, '{}') || jsonb_build_object('alias', late.alias)
         where l.payment_id = late.operation_id and l.provider_ref = late.alias;
        -- A case may have counted the charge once under each id.
        perform tekil.review_cases(array(select k.case_id from tekil.reconciliation_case k
                                          where k.operation_id = late.operation_id and k.kind in ('late_capture', 'duplicate_charge')));
        continue when cardinality(named) = 0;

        update tekil.reconciliation_case k set state = 'resolved', resolved_at = clock_timestamp()
         where k.line_id = any (named) and k.state = 'open' and k.operation_id is null
           and k.kind in ('unexpected_charge', 'unexpected_refund', 'chargeback');
        perform tekil.pair_refunds(named);
        perform tekil.match_lines(named, true);
        perform tekil.match_lines(named, false);
        update tekil.settlement_consequence c
           set payment_id = late.operation_id, state = 'pending', outcome = null, ended_at = null, next_at = clock_timestamp()
          from tekil.settlement_line l
         where l.line_id = any (named) and c.file_id = l.file_id and c.line_id = l.line_id and not c.is_corrected;
        -- Their fees are posted now.
        update tekil.settlement_file f set cleared_line = least(f.cleared_line, l.first_line - 1)
          from (select x.file_id, min(x.line_id) as first_line from tekil.settlement_line x where x.line_id = any (named) group by x.file_id) l
         where f.file_id = l.file_id;
        perform tekil.close_explained_cases(late.provider_id);
    end loop;
end
$$;
grant execute on function tekil.match_late_aliases(int) to tekil_engine;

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
