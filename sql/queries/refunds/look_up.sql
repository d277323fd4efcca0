-- The current state of a merchant's refund of this payment.
select tekil.versioned_json($1, tekil.refund_body($3))
 where exists (select from tekil.refund f where f.refund_id = $3 and f.operation_id = $2 and f.merchant_id = $1 and f.charge_reference is null)
    or exists (select from tekil.idempotency_record r
                where r.operation_id = $3 and r.kind = 'refund' and r.payment_id = $2 and r.merchant_id = $1
                  and r.idempotency_key <> tekil.internal_key($3))
