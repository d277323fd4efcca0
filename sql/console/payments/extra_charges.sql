-- What the provider charged beside a payment.
select x.case_id, x.reference, x.amount_minor, x.currency, x.exponent, x.status from console.extra_charges(:operation_id::uuid) x
