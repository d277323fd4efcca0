-- A merchant's dispute as JSON.
select tekil.versioned_json($1, tekil.dispute_json(d)) from tekil.dispute d where d.dispute_id = $2 and d.merchant_id = $1
