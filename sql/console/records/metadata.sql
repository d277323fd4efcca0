-- The metadata of a record, and of a payment's refunds.
select m.name, m.value, m.refund_id::text from console.payment_metadata(:operation_id::uuid) m
