-- needs: console/payments/payment_cost console/people/reads_customers
-- The list of payments, newest first by (created_at, operation_id): plain, so that every sort keeps its index.
-- `status` is what the merchant sees. Filters are faster on its two sources: `stage`, which is null for a plain charge, and
-- `ledger_status`, which is Processing until the end and Failed for Canceled.
create view console.payment as
select p.operation_id, coalesce(p.stage, p.status) as status, p.amount_minor, p.currency, c.exponent, p.created_at,
       (extract(epoch from p.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from p.updated_at) * 1000000)::bigint as updated_us,
       (extract(epoch from p.completed_at) * 1000000)::bigint as completed_us,
       p.invoice_id, p.idempotency_key, p.merchant_id, m.name as merchant, p.payment_type, p.account_id, p.collection_account_id,
       case when console.reads_customers() then p.customer_id
            when p.customer_id is not null then '•••' || right(p.customer_id, 2) end as customer_id,
       case when console.reads_customers() then p.description end as description,
       v.name as provider, p.provider_reference, p.decline_code, p.failure_code, p.unknown_reason, p.version,
       (console.payment_cost(p.operation_id)).refundable_minor as left_minor,
       (console.payment_cost(p.operation_id)).charged_minor, p.refund_held_minor, p.refunded_minor,
       case when v.kind = 'internal' then 'wallet' else p.source end as source,
       -- False: nothing has changed what it costs, so a long list need not call console.payment_cost.
       (p.refund_held_minor, p.refunded_minor, p.charged_back_minor) <> (0, 0, 0) or p.captured_minor is not null
           or (select count(*) from tekil.reconciliation_case k where k.operation_id = p.operation_id) > 0
           or (select count(*) from tekil.dispute d where d.operation_id = p.operation_id) > 0
           or p.unknown_reason is not null as may_cost_otherwise,
       p.stage, p.status as ledger_status, p.captured_minor
  from tekil.payment p
  join tekil.currency c on c.code = p.currency
  join tekil.merchant m on m.merchant_id = p.merchant_id
  join tekil.provider v on v.provider_id = p.provider_id;
grant select on console.payment to tekil_support, tekil_auditor, tekil_admin;
