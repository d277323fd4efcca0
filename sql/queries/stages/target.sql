-- The merchant's payment that a capture or a cancellation names.
select p.currency, p.amount_minor, v.name, p.account_id, p.payment_type, p.invoice_id, p.invoice_is_number
  from tekil.payment p join tekil.provider v on v.provider_id = p.provider_id
 where p.operation_id = $2 and p.merchant_id = $1
