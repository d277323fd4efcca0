-- A merchant's transfer.
select tekil.versioned_json($1, tekil.transfer_json(t)) from tekil.merchant_transfer t where t.merchant_id = $1 and t.transfer_id = $2
