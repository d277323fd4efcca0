-- needs: console/version
-- The operations of staged payments: an authorization or a checkout, with the payment's own id; then captures and cancellations.
create view console.payment_step as
select o.operation_id, o.payment_id, o.kind, o.status, o.amount_minor, o.currency, o.merchant_key, o.requested_by, o.decline_code,
       o.failure_code, o.unknown_reason, o.provider_reference, (extract(epoch from o.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from o.completed_at) * 1000000)::bigint as completed_us
  from tekil.payment_step o;
grant select on console.payment_step to tekil_support, tekil_auditor, tekil_admin;
