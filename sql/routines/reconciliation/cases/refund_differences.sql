-- The provider's movements in a case about a refund.

-- The provider's movements behind a case about one of Tekil's own refunds. See tekil.case_movements.
create or replace function tekil.refund_movements(c tekil.reconciliation_case) returns setof tekil.movement
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return query
    with report as (
        select r.*, coalesce(c.kind = 'missing_refund' or r.facts ->> 'kind' = 'refund_reversal'
                             or tekil.is_denial(r.facts), false) as is_failure
          from tekil.case_report r where r.case_id = c.case_id),
    named as (
        -- The nth reversal line that names no refund means the nth refund of its amount, those known to have failed first.
        select r.*, coalesce(r.refund_id, (
                   select f.refund_id from tekil.refund f
                    where f.operation_id = c.operation_id and f.status = 'Completed' and f.amount_minor = r.amount_minor
                    order by f.reversed_at nulls last, exists (select from report o where o.refund_id = f.refund_id) desc, f.created_at
                   offset (select count(*) from tekil.case_report o
                            where o.kind = c.kind and o.subject = c.subject and o.refund_id is null
                              and o.amount_minor = r.amount_minor and o.line_id < r.line_id) limit 1)) as about
          from report r)
    select distinct on (m.movement, m.currency) m.movement, m.kind, m.amount_minor, m.currency, m.refund_id,
           nullif(r.reference, (select p.provider_reference from tekil.payment p where p.operation_id = c.operation_id)), null::bigint
      from named r
      left join tekil.refund f on f.refund_id = r.about
     cross join lateral (select c.kind = 'refund_contradicted' and tekil.is_second_refund(f, r.reference, r.facts) as is_second offset 0) s
     cross join lateral (
           -- A line of another amount returns only that amount, unless the whole refund is known to have failed.
           select not s.is_second and f.status = 'Completed' and (f.reversed_at is not null or exists (
                      select from named o
                       where o.about = f.refund_id and o.is_failure
                         and not (c.kind = 'refund_contradicted' and tekil.is_second_refund(f, o.reference, o.facts))
                         and (o.line_id is null or (o.amount_minor, o.currency) = (f.amount_minor, f.currency)))) as fails_whole,
                  case when not s.is_second then 'late refund ' || f.refund_id
                       when r.line_id is null and r.reference is not null then concat_ws(' ', 'second refund', f.refund_id, r.reference)
                       else 'second ' || r.truth end as late_key) w
     -- The refunds that were recorded because this one was paid once more, or after its failure.
     cross join lateral (select coalesce(sum(x.amount_minor), 0)::bigint as booked_minor, bool_or(x.reversed_at is null) as is_live,
                                coalesce(sum(x.amount_minor) filter (where x.reversed_at is not null), 0)::bigint as reversed_minor
                           from tekil.case_booking b join tekil.refund x using (refund_id)
                          where b.operation_id = c.operation_id and b.movement = w.late_key) late
     cross join lateral (
           select 'failure of ' || f.refund_id, 'refund_failure', f.amount_minor, f.currency, f.refund_id
            where r.is_failure and w.fails_whole
           union all
           select 'amount ' || f.refund_id, 'adjustment', 0, f.currency, null -- a difference booked for it fails with it
            where r.is_failure and w.fails_whole
           union all
           select b.movement, 'adjustment', 0, b.currency, null from tekil.case_booking b -- the failure includes earlier returns
            where r.is_failure and w.fails_whole
              and b.operation_id = c.operation_id and b.movement like 'returned refund ' || f.refund_id || '%'
           union all
           select 'returned ' || r.truth, 'adjustment', r.amount_minor, r.currency, null
            where r.is_failure and w.fails_whole is not true and not s.is_second and coalesce(f.status, 'Completed') = 'Completed'
           union all
           select w.late_key, case when r.is_failure or late.is_live then 'adjustment' else 'reversal' end,
                  case when r.is_failure then -late.booked_minor else -r.amount_minor - late.reversed_minor end, r.currency, null
            where f.status = 'Failed' or f.reversed_at is not null or s.is_second
           union all
           select 'failure of ' || b.refund_id, 'refund_failure', -b.amount_minor, b.currency, b.refund_id from tekil.case_booking b
            where r.is_failure and b.operation_id = c.operation_id and b.movement = w.late_key and b.kind = 'reversal'
           union all
           select 'amount ' || f.refund_id, 'adjustment', sum(d.amount_minor)::bigint, d.currency, null
             from (values (f.amount_minor, f.currency), (-r.amount_minor, r.currency)) d (amount_minor, currency)
            where c.kind = 'refund_mismatch' and f.status = 'Completed' and f.reversed_at is null
            group by d.currency) m (movement, kind, amount_minor, currency, refund_id)
     -- A failure may concern a panel refund that has to be booked first.
     where not exists (select from named n join tekil.reconciliation_case o on o.operation_id = c.operation_id
                        where n.about is null and o.kind = 'unexpected_refund' and o.state = 'open')
     order by m.movement, m.currency, r.at desc, r.truth;
end
$$;

-- The refunds that a provider made without a request from Tekil. An event and a line are one refund if their references are
-- equal; where one has no reference of its own, they are paired by amount. See tekil.case_movements.
create or replace function tekil.panel_refund_movements(c tekil.reconciliation_case) returns setof tekil.movement
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return query
    with fact as (
        select r.truth, r.facts, r.amount_minor, r.currency, r.line_id, tekil.uuid_of(r.facts ->> 'operationReference') as refund_id,
               case when l.other_refs ? 'itemRemainder' then tekil.item_carry(l) else 0 end as carry_minor,
               l.kind = 'void' and l.other_refs ? 'itemRemainder' as cancels_item,
               case when l.line_id is null then r.reference else tekil.refund_reference(l) end as reference,
               exists (select from tekil.reconciliation_case_fact d
                        where d.kind = 'duplicate_charge' and d.subject = c.subject
                          and d.truth in (r.reference, l.original_ref)) as returns_duplicate
          from tekil.case_report r left join tekil.settlement_line l on l.line_id = r.line_id
         where r.case_id = c.case_id and (r.case_id, r.truth) not in (select * from tekil.marked_refunds(c.operation_id))),
    own as (select * from tekil.refund f where f.operation_id = c.operation_id and f.case_id is null and f.status <> 'Failed'),
    report as (
        select r.*, row_number() over (partition by r.amount_minor, r.line_id is null, r.reference is null order by r.truth) as place
          from fact r
         where not exists (select from own f where f.provider_reference = r.reference)
           -- An event does not count if it was cancelled, if a line replaces it, or if it may echo one of Tekil's refunds.
           and (r.line_id is not null or not (
                   r.facts ? 'cancels'
                   or exists (select from fact o where o.facts ->> 'cancels' = r.truth or o.line_id is not null and o.reference = r.reference)
                   or exists (select from own f
                               where f.refund_id = r.refund_id
                                  or r.refund_id is null and f.amount_minor = r.amount_minor
                                     and (r.reference is null or f.provider_reference is null))))),
    refund as (
        select r.*, 'refund ' || coalesce(r.reference, r.truth) as movement from report r
         where (r.reference is not null or r.place >
                   (select count(*) from report o where o.amount_minor = r.amount_minor
                       and case when r.line_id is null then o.line_id is not null and o.reference is not null else o.line_id is null end)
                   + (select count(*) from tekil.case_booking b
                       where b.operation_id = c.operation_id and b.amount_minor = -r.amount_minor and b.movement like 'refund %'
                         and (b.line_id is null) <> (r.line_id is null)
                         and (r.line_id is null or not exists (
                                 select from tekil.settlement_line l where l.payment_id = c.operation_id and l.refund_id = b.refund_id))))
           -- The whole case waits while one of Tekil's open refunds may turn out to be in it,
           and not exists (select from own f join fact o using (amount_minor) where f.status <> 'Completed')
           -- or may change what a cancellation returns,
           and not exists (select from own f, fact o where o.cancels_item and f.status <> 'Completed')
           -- or a larger one that no report lists, if iyzico may have left out its surcharge,
           and not exists (select from own f, fact o join tekil.settlement_line l on l.line_id = o.line_id
                            where l.instalments > 1 and l.other_refs ? 'itemRemainder' and f.amount_minor > o.amount_minor
                              and not exists (select from tekil.settlement_match m where m.leg_id = f.refund_id))
           -- or while a void may be the line of an open decline, whose booking also fails the payment,
           and not exists (select from tekil.reconciliation_case o, fact v
                            where o.operation_id = c.operation_id and o.state = 'open' and o.kind = 'late_decline'
                              and v.facts ->> 'kind' = 'void')
           -- or while it may be the return of an excess whose own case is still open.
           and not exists (select from tekil.reconciliation_case o
                            where o.operation_id = c.operation_id and o.state = 'open' and o.kind in ('duplicate_charge', 'amount_mismatch'))
           -- Another open case knows its payment, and is the one to book.
           and (c.operation_id is not null or not exists (
                   select from tekil.reconciliation_case_fact f join tekil.reconciliation_case o on o.case_id = f.case_id
                    where f.kind = 'unexpected_refund' and f.truth = r.reference and o.provider_id = c.provider_id
                      and o.state = 'open' and o.operation_id is not null)))
    select r.movement || coalesce(' of ' || c.operation_id, ''), case when r.returns_duplicate then 'adjustment' else 'reversal' end,
           r.carry_minor - r.amount_minor, r.currency, r.refund_id, r.reference, r.line_id
      from refund r
    union all
    -- It was booked to suspense before its payment was known.
    select r.movement, 'adjustment', 0, r.currency, null, null, r.line_id from refund r where c.operation_id is not null
    union all
    -- It failed after it was booked as an adjustment.
    select 'refund ' || (r.facts ->> 'cancels') || coalesce(' of ' || c.operation_id, ''), 'adjustment', 0, r.currency, null, null, null
      from fact r where r.facts ? 'cancels';
end
$$;

-- Whether a report that contradicts a refund is about a further payment of it: one beside the Completed refund, or under another reference
-- than its first late payment. A file may have references of its own, so that of a line counts only if it is the refund's, or if the line
-- was booked alone: operators can then dismiss the later report.
create or replace function tekil.is_second_refund(f tekil.refund, reported text, report jsonb) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (
        with paid as (
            select * from tekil.case_report o
             where o.kind = 'refund_contradicted' and o.subject = f.operation_id and o.refund_id = f.refund_id and not tekil.is_denial(o.facts))
        select case
            when report ->> 'kind' = 'refund_reversal' then false
            when tekil.is_denial(report) and (f.status = 'Completed' and reported = f.provider_reference
                                              or not exists (select from paid o where o.reference = reported)) then false
            when f.status = 'Completed' and f.reversed_at is null then true
            when exists (select from tekil.case_booking b
                          where b.operation_id = f.operation_id and b.movement = concat_ws(' ', 'second refund', f.refund_id, reported)) then true
            else (not report ? 'lineId' or reported = f.provider_reference) and reported <> (
                select o.reference from paid o
                 where (o.at < f.reversed_at) is not true and (o.line_id is null or o.reference = f.provider_reference
                       or reported is distinct from f.provider_reference
                          and not exists (select from paid e where e.case_id = o.case_id and e.line_id is null)
                          and (select tekil.refund_reference(l) from tekil.settlement_line l where l.line_id = o.line_id) is not null)
                 order by o.at limit 1) end is true);
end
$$;

-- A refund line's own reference. Null if it has none: many files repeat the charge's reference on its refunds.
-- Stripe's reports name the balance transaction, which its events do not, so the two are paired by amount.
-- A basket's line names its item, which can be refunded several times.
create or replace function tekil.refund_reference(line tekil.settlement_line) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce(case when line.other_refs ->> 'modification' not like 'txn\_%'
                           then line.other_refs ->> 'modification' end, case
        when not exists (select from tekil.payment p where p.operation_id = line.payment_id and p.provider_reference = line.provider_ref)
         and not exists (select from tekil.settlement_line s
                          where s.payment_id = line.payment_id and s.kind = 'sale' and s.provider_ref = line.provider_ref)
        then line.provider_ref end)
     where line.other_refs -> 'itemRemainder' is null
$$;
grant execute on function tekil.refund_reference(tekil.settlement_line) to tekil_engine;
