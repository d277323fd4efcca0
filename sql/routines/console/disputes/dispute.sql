-- needs: console/version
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
