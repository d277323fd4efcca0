-- needs: bookings/case_report bookings/refund_reference people/uuid_of
-- The refunds that a provider made without a request from Tekil. An event and a line are one refund if their references are
-- equal; where one has no reference of its own, they are paired by amount. See tekil.case_movements.
create or replace function tekil.panel_refund_movements(c tekil.reconciliation_case) returns setof tekil.movement
    language sql stable
    set search_path = pg_catalog
as $$
    with report as (
        select r.truth, r.amount_minor, r.currency, r.line_id, n.reference, tekil.uuid_of(r.facts ->> 'operationReference') as refund_id,
               row_number() over (partition by r.amount_minor, r.line_id is null, n.reference is null order by r.truth) as place,
               exists (select from tekil.reconciliation_case_fact d
                        where d.kind = 'duplicate_charge' and d.subject = c.subject
                          and d.truth in (l.provider_ref, l.original_ref)) as returns_duplicate
          from tekil.case_report r
          left join tekil.settlement_line l on l.line_id = r.line_id
         cross join lateral (select case when l.line_id is null then r.reference else tekil.refund_reference(l) end as reference) n
         where r.case_id = c.case_id)
    select 'refund ' || coalesce(r.reference, r.truth) || ' ' || r.amount_minor,
           case when r.returns_duplicate then 'adjustment' else 'reversal' end, -r.amount_minor, r.currency,
           r.refund_id, r.reference, r.line_id
      from report r
     where (r.reference is not null or r.place >
               (select count(*) from report o where o.amount_minor = r.amount_minor
                   and case when r.line_id is null then o.line_id is not null and o.reference is not null else o.line_id is null end)
               + (select count(*) from tekil.case_booking b
                   where b.operation_id = c.operation_id and b.amount_minor = -r.amount_minor and b.movement like 'refund %'
                     and (b.line_id is null) <> (r.line_id is null)
                     and (r.line_id is null or not exists (
                             select from tekil.settlement_line l where l.payment_id = c.operation_id and l.refund_id = b.refund_id))))
       -- It is, or may turn out to be, a refund that Tekil sent.
       and not exists (select from tekil.refund f
                        where f.operation_id = c.operation_id and f.case_id is null and f.status <> 'Failed'
                          and (f.refund_id = r.refund_id and r.line_id is null or f.provider_reference = r.reference
                               or f.status <> 'Completed' and f.amount_minor = r.amount_minor))
       -- Another open case knows its payment, and is the one to book.
       and (c.operation_id is not null or not exists (
               select from tekil.reconciliation_case_fact f join tekil.reconciliation_case o on o.case_id = f.case_id
                where f.kind = 'unexpected_refund' and f.truth = r.reference and o.provider_id = c.provider_id
                  and o.state = 'open' and o.operation_id is not null))
$$;
revoke all on function tekil.panel_refund_movements(tekil.reconciliation_case) from public;
