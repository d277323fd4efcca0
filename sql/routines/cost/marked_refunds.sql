-- needs: bookings/case_report bookings/refund_reference cost/extra_charges
-- The facts of a payment's unexpected_refund cases that only confirm what operators have said with return_charge: the
-- provider has refunded an extra charge. That money never was the merchant's, so such a refund is neither held nor booked.
--
-- A refund often has only a reference of its own, so each marked charge takes the first unbooked line of its amount. An
-- event counts likewise, unless lines under other references have taken those charges. A charge that was posted to
-- suspense is left out, because its refund must be posted too.
create or replace function tekil.marked_refunds(payment uuid) returns table (case_id bigint, truth text)
    language plpgsql stable
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    -- A request is still `approved` while it runs, and has resolved its case by then.
    marked_cases constant bigint[] := array(
        select c.case_id from tekil.action_request q
          join tekil.reconciliation_case c on c.operation_id = q.operation_id and c.case_id::text = q.object_id
         where q.operation_id = payment and q.kind = 'return_charge' and q.state in ('approved', 'executed')
           and c.state = 'resolved' and not exists (select from tekil.case_booking b where b.case_id = c.case_id));
begin
    if marked_cases = '{}' then
        return;
    end if;
    return query
    with marked as (
        select x.amount_minor, x.currency, x.reference
          from tekil.payment p, tekil.extra_charges(p) x
         where p.operation_id = payment and x.case_id = any (marked_cases)
           -- Its refund is known already, from a line that names only the charge.
           and not exists (select from tekil.reconciliation_case c join tekil.settlement_line l using (line_id)
                            where c.kind = 'unexpected_refund' and c.operation_id is null and c.provider_id = p.provider_id
                              and x.reference in (l.provider_ref, l.original_ref))),
    refund as (
        select r.case_id, r.truth, r.amount_minor, r.currency, r.at, r.line_id,
               case when l.line_id is null then r.reference else tekil.refund_reference(l) end as reference,
               exists (select from marked m where m.reference in (r.reference, l.original_ref)) as names_charge
          from tekil.case_report r left join tekil.settlement_line l on l.line_id = r.line_id
         where r.kind = 'unexpected_refund' and r.subject = payment and not r.facts ? 'cancels'
           and (r.line_id is null or l.line_id is not null)
           and not exists (select from tekil.case_booking b
                            where b.operation_id = payment and (b.line_id = r.line_id or b.reference = r.reference))),
    ranked as (
        select r.*, (select count(*) from marked m where (m.amount_minor, m.currency) = (r.amount_minor, r.currency)) as charges,
               row_number() over (partition by r.amount_minor, r.currency, r.line_id is null
                                  order by r.names_charge desc, r.at, r.line_id, r.truth) as place
          from refund r)
    select r.case_id, r.truth from ranked r
     where r.place + (select count(*) from ranked l
                       where r.line_id is null and l.line_id is not null and l.place <= l.charges
                         and (l.amount_minor, l.currency) = (r.amount_minor, r.currency) and l.reference <> r.reference) <= r.charges;
end
$$;
revoke all on function tekil.marked_refunds from public;
