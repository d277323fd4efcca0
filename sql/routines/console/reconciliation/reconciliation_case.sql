-- needs: console/people/reads_customers console/reconciliation/business_days console/reconciliation/due_day console/reconciliation/settlement_day
-- What people must look at, newest first by (opened_us, case_id), and the acts of two people that can end it. What the provider said is masked for support. Its age and
-- the day on which it is due are counted in business days, from the provider's own day on which it was opened.
create view console.reconciliation_case as
select c.case_id, c.kind, c.severity, k.meaning, c.state, c.operation_id, m.merchant_id, m.name as merchant, p.idempotency_key,
       p.invoice_id, coalesce(p.stage, p.status) as payment_status, p.account_id, v.name as provider, c.at_risk_minor, c.currency, r.exponent,
       case when console.reads_customers() then c.facts else c.facts - 'answer' end as facts,
       (select count(*) from tekil.reconciliation_case_fact f where f.case_id = c.case_id) as truths,
       c.instance_id, c.opened_at, (extract(epoch from c.opened_at) * 1000000)::bigint as opened_us,
       (extract(epoch from c.resolved_at) * 1000000)::bigint as resolved_us,
       console.business_days(d.opened_on, d.until) as age_days, console.due_day(d.opened_on, k.due_days)::text as due_on,
       d.until > console.due_day(d.opened_on, k.due_days) as is_overdue,
       k.ends_by, c.line_id, case when c.kind in ('payout_short', 'payout_over', 'payout_not_arrived') then c.subject end as payout_id,
       c.is_refund_due, c.state = 'open' or c.is_refund_due as is_pending, w.withdrawal_id, w.reference as withdrawal_reference
  from tekil.reconciliation_case c
  join tekil.case_kind k on k.kind = c.kind
  left join tekil.payment p on p.operation_id = c.operation_id
  left join tekil.withdrawal w on w.withdrawal_id = c.subject
  left join tekil.merchant m on m.merchant_id = coalesce(p.merchant_id, w.merchant_id)
  left join tekil.provider v on v.provider_id = c.provider_id
  left join tekil.currency r on r.code = c.currency
 cross join lateral (select coalesce(v.settlement_cut_off, '00:00') as cut_off, coalesce(v.settlement_zone, 'Europe/Istanbul') as zone) z
 cross join lateral (select console.settlement_day(c.opened_at, z.cut_off, z.zone) as opened_on,
                            console.settlement_day(coalesce(case when not c.is_refund_due then c.resolved_at end, statement_timestamp()), z.cut_off, z.zone) as until) d;
grant select on console.reconciliation_case to tekil_support, tekil_auditor, tekil_admin;
