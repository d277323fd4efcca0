-- needs: bookings/is_duplicate corrections/booking_count bookings/is_declined_duplicate cases/forget_dismissed payments/charge_reference settlement/payouts/payout_standing bookings/review_cases
-- Opens cases, in the transaction of what they are about: of a payment, or of what has its own subject, such as a settlement
-- line that names none, or a payout, of which what did not come is at risk. The same truth told again, even of a resolved case, changes nothing; another truth of an open case is
-- added to it. Returns how many were opened.
-- The caller needs no lock: what two transactions tell at once is one case by the unique index.
create or replace function tekil.open_subject_cases(kinds text[], operation_ids uuid[], subjects uuid[], line_ids bigint[],
    truths text[], told jsonb[], instance uuid) returns int
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    opened int;
    moment timestamptz := clock_timestamp();
begin
    -- An extra charge that is reported after its decline was booked revises that decline, as the payment's own charge would.
    -- A settlement line does so before the booking too.
    if kinds && array['late_capture', 'duplicate_charge'] then
        select array_agg(case when d.is_declined then 'late_decline' else i.kind end order by i.place),
               array_agg(i.truth || case when d.is_declined then ' reinstated ' || tekil.booking_count(i.subject) else '' end order by i.place)
          into kinds, truths
          from unnest(kinds, subjects, truths, told) with ordinality as i (kind, subject, truth, facts, place)
         cross join lateral (
             select i.kind in ('late_capture', 'duplicate_charge') and (tekil.is_declined_duplicate(i.subject, i.truth) or i.facts ? 'lineId' and exists (
                        select from tekil.reconciliation_case c join tekil.reconciliation_case_fact f using (case_id)
                         where c.kind = 'late_decline' and c.state = 'open' and c.subject = i.subject and tekil.is_duplicate(i.subject, i.truth)
                           and tekil.charge_reference(i.subject, f.facts ->> 'providerReference') = tekil.charge_reference(i.subject, i.truth)))
                    as is_declined offset 0) d;
    end if;
    perform tekil.forget_dismissed(kinds, subjects, truths, told);
    -- A line is news beside a response or event with the same reference if its money differs. For a refund it always is,
    -- because the event alone may not have been enough to book it.
    if kinds && array['amount_mismatch', 'refund_mismatch', 'unexpected_refund'] then
        truths := array(
            select i.truth || case when i.facts ? 'lineId' and exists (
                       select from tekil.reconciliation_case_fact f, tekil.reported_money(f.facts ->> 'answer') m
                        where f.kind = i.kind and f.subject = i.subject and f.truth = i.truth
                          and (i.kind = 'unexpected_refund' or i.kind in ('amount_mismatch', 'refund_mismatch')
                               and (m.amount_minor, m.currency) <> (abs((i.facts ->> 'amountMinor')::bigint), i.facts ->> 'currency')))
                   then ' settled' else '' end
              from unnest(kinds, subjects, truths, told) with ordinality as i (kind, subject, truth, facts, place) order by i.place);
    end if;
    -- A charge that a case has under another of its ids is no news.
    if kinds && array['late_capture', 'duplicate_charge'] then
        truths := array(
            select coalesce((select min(f.truth) from tekil.reconciliation_case_fact f
                              where i.kind in ('late_capture', 'duplicate_charge') and f.kind = i.kind and f.subject = i.subject
                                and tekil.charge_reference(f.subject, f.truth) = tekil.charge_reference(i.subject, i.truth)), i.truth)
              from unnest(kinds, subjects, truths) with ordinality as i (kind, subject, truth, place) order by i.place);
    end if;
    insert into tekil.reconciliation_case (kind, severity, operation_id, subject, line_id, instance_id, provider_id,
        at_risk_minor, currency, facts, opened_at)
    select i.kind, k.severity, i.operation_id, i.subject, i.line_id, instance,
           coalesce(p.provider_id, y.provider_id, l.provider_id, (i.facts ->> 'providerId')::bigint),
           coalesce((i.facts ->> 'atRiskMinor')::bigint, p.amount_minor, y.missing_minor, abs(l.amount_minor)),
           coalesce(p.currency, y.currency, case when i.facts ? 'atRiskMinor' then i.facts ->> 'currency' end, l.currency), i.facts, moment
      from unnest(kinds, operation_ids, subjects, line_ids, truths, told) with ordinality
           as i (kind, operation_id, subject, line_id, truth, facts, place)
      join tekil.case_kind k on k.kind = i.kind
      left join tekil.payment p on p.operation_id = i.operation_id
      left join tekil.settlement_line l on l.line_id = i.line_id
      left join lateral (
          select o.provider_id, o.currency, abs(s.missing_minor) as missing_minor
            from tekil.payout o join tekil.payout_standing s on s.payout_id = o.payout_id
           where o.payout_id = i.subject offset 0) y on true
     where not exists (select from tekil.reconciliation_case_fact f
                        where f.kind = i.kind and f.subject = i.subject and f.truth = i.truth)
     order by i.kind, i.subject, i.place
    on conflict do nothing;
    get diagnostics opened = row_count;

    -- A new statement, so that a case which another transaction has just opened is seen.
    insert into tekil.reconciliation_case_fact (kind, subject, truth, case_id, instance_id, facts, at)
    select distinct on (i.kind, c.case_id, i.truth)
           i.kind, i.subject, i.truth, c.case_id, instance, i.facts, moment
      from unnest(kinds, subjects, truths, told) as i (kind, subject, truth, facts)
      join tekil.reconciliation_case c on c.kind = i.kind and c.state = 'open' and c.subject = i.subject
     order by i.kind, c.case_id, i.truth
    on conflict do nothing;
    -- A case without a payment has its line's amount, so it needs a review only if its movement may be booked already.
    perform tekil.review_cases(array(
        select c.case_id from unnest(kinds, subjects, truths) as i (kind, subject, truth)
          join tekil.reconciliation_case c on c.kind = i.kind and c.state = 'open' and c.subject = i.subject
         where c.operation_id is not null or c.facts ? 'eventId'
            or exists (select from tekil.case_booking b where b.reference in (i.truth, c.facts ->> 'operationReference'))));
    return opened;
end
$$;
revoke all on function tekil.open_subject_cases(text[], uuid[], uuid[], bigint[], text[], jsonb[], uuid) from public;
grant execute on function tekil.open_subject_cases(text[], uuid[], uuid[], bigint[], text[], jsonb[], uuid) to tekil_engine;
