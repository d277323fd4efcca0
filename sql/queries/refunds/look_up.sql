-- The current state of a merchant's refund of this payment.
select tekil.refund_json(r) from tekil.refund r where r.refund_id = $3 and r.operation_id = $2 and r.merchant_id = $1
   and r.charge_reference is null
