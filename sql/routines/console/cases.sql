-- Cases and disputes, and the business days by which they are due.

-- Cases, newest first by (opened_us, case_id), with the approved actions that can end each. The provider's text is
-- masked for support. A case's age and due day count business days, from the provider's day on which it opened.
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

-- The operations that a case's settlement line may be, in the form of console.outcome_evidence; null if there are none.
create function console.case_evidence(of_case bigint) returns jsonb
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select nullif(coalesce(jsonb_agg(jsonb_build_object('source', 'suggested_payment', 'supports', 'happened', 'invoice', y.invoice_id,
               'status', coalesce(y.stage, y.status), 'page', 'record', 'recordId', y.operation_id) order by p.proposal_id), '[]')
           || to_jsonb(array(select tekil.similar_operations(of_case))), '[]')
      from tekil.reconciliation_case c
      join tekil.settlement_proposal p on p.line_id = c.line_id and p.outcome is null
      join tekil.payment y on y.operation_id = p.payment_id
     where c.case_id = of_case and not exists (select from tekil.settlement_match m where m.line_id = p.line_id)
       and not exists (select from tekil.settlement_match m where m.leg_id = p.payment_id)
$$;
grant execute on function console.case_evidence(bigint) to tekil_support, tekil_auditor, tekil_admin;

-- Everything that was reported about a case, by (at, truth). The provider's text is masked for support.
create view console.reconciliation_case_fact as
select f.case_id, f.kind, f.truth,
       case when console.reads_customers() then f.facts
            else f.facts - 'answer' - 'providerReference' - 'merchantReference' - 'operationReference' end
           || case when not f.is_voided then '{}' when f.facts ? 'answer' then '{"dismissed": true}' else '{"voided": true}' end::jsonb as facts,
       (extract(epoch from f.at) * 1000000)::bigint as at_us
  from tekil.reconciliation_case_fact f;
grant select on console.reconciliation_case_fact to tekil_support, tekil_auditor, tekil_admin;

-- The business day of an instant, if days begin at `cut_off` in the zone. A cut-off from noon on begins the next day.
-- Days follow each other without a gap when the clock changes, and a time that occurs twice counts as its first.
create function console.settlement_day(at timestamptz, cut_off time, zone text) returns date
    language sql stable strict
    set search_path = pg_catalog
as $$
    select max(b.day)
      from (select l.day, l.day - case when cut_off >= '12:00' then 1 else 0 end + cut_off as begins
              from (select (at at time zone zone)::date + n as day from generate_series(-1, 1) n) l) b
     where least(b.begins at time zone zone, (b.begins - interval '1 hour') at time zone zone + interval '1 hour') <= at
$$;
grant execute on function console.settlement_day(timestamptz, time, text) to tekil_support, tekil_auditor, tekil_admin;

-- Disputes, ordered by (deadline_us, dispute_id); those without a deadline come last. The provider has withdrawn taken_minor, of
-- which operators still have to book something if case_id is set.
create view console.dispute as
select d.dispute_id, d.status, d.is_inquiry, d.is_answered, d.merchant_id is null as is_of_extra_charge, d.source, d.reference, d.reason,
       d.amount_minor, d.taken_minor, d.currency, c.exponent, d.fee_minor, d.fee_currency, f.exponent as fee_exponent,
       d.operation_id, p.invoice_id, m.name as merchant, p.collection_account_id as account_id, v.name as provider,
       coalesce(d.url, case v.kind when 'iyzico' then 'https://merchant.iyzipay.com/' when 'stripe' then 'https://dashboard.stripe.com/disputes' end) as url,
       (extract(epoch from d.evidence_due_at) * 1000000)::bigint as evidence_due_us,
       (extract(epoch from coalesce(d.evidence_due_at, d.opened_at + interval '876000 hours')) * 1000000)::bigint as deadline_us,
       d.status = 'open' and not d.is_answered and d.evidence_due_at < statement_timestamp() + interval '3 days' is true as is_urgent,
       (extract(epoch from d.opened_at) * 1000000)::bigint as opened_us, (extract(epoch from d.closed_at) * 1000000)::bigint as closed_us,
       (select min(k.case_id) from tekil.reconciliation_case k
         where k.operation_id = d.operation_id and k.state = 'open' and k.kind in ('chargeback', 'chargeback_reversed')) as case_id
  from tekil.dispute d
  join tekil.payment p on p.operation_id = d.operation_id
  join tekil.merchant m on m.merchant_id = p.merchant_id
  join tekil.provider v on v.provider_id = d.provider_id
  join tekil.currency c on c.code = d.currency
  join tekil.currency f on f.code = d.fee_currency;
grant select on console.dispute to tekil_support, tekil_auditor, tekil_admin;
