-- needs: bookings/reported_money payments/charge_reference
-- Each fact of a case with the money and the settlement line that it reports. Amounts are unsigned.
-- An extra charge that was reported under two of its ids is listed once.
create or replace view tekil.case_report as
select f.case_id, f.kind, f.subject, f.truth, f.facts,
       case when f.kind in ('late_capture', 'duplicate_charge') then tekil.charge_reference(f.subject, f.facts ->> 'providerReference')
            else f.facts ->> 'providerReference' end as reference,
       (f.facts ->> 'refundId')::uuid as refund_id,
       coalesce(m.amount_minor, abs((f.facts ->> 'amountMinor')::bigint)) as amount_minor,
       coalesce(m.currency, f.facts ->> 'currency', c.currency) as currency,
       coalesce((f.facts ->> 'lineId')::bigint, case when f.facts = c.facts then c.line_id end, (
           select min(l.line_id) from tekil.settlement_line l
            where l.payment_id = c.operation_id and l.file_id = (f.facts ->> 'fileId')::bigint
              and l.physical_line = (f.facts ->> 'physicalLine')::bigint)) as line_id,
       f.at
  from tekil.reconciliation_case_fact f
  join tekil.reconciliation_case c on c.case_id = f.case_id
  left join lateral tekil.reported_money(f.facts ->> 'answer') m on true
 where not f.is_voided and (f.kind not in ('late_capture', 'duplicate_charge') or not exists (
       select from tekil.reconciliation_case_fact e
        where e.kind = f.kind and e.subject = f.subject and (e.at, e.truth) < (f.at, f.truth)
          and tekil.charge_reference(e.subject, e.truth) = tekil.charge_reference(f.subject, f.truth)));
