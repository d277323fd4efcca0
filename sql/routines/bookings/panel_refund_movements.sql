-- needs: bookings/case_report bookings/refund_reference cost/marked_refunds people/uuid_of settlement/items/item_carry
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
revoke all on function tekil.panel_refund_movements(tekil.reconciliation_case) from public;
