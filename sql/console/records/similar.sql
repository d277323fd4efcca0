-- The invoice of another charge to the same customer that could be mistaken for this payment. No row if there is none.
select s.invoice from console.similar_invoice(:operation_id::uuid) s (invoice) where s.invoice is not null
