-- The metadata of a payment and its refunds.
select m.name, m.value, m.refund_id::text from console.payment_metadata(:operation_id::uuid) m
