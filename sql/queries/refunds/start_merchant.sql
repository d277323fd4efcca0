-- Claims a merchant's key and starts its refund. See tekil.start_merchant_refund. The second column is the key's earlier refund.
select tekil.start_merchant_refund($1, $2, $3, $4, $5, $6, $7::smallint, $8::bytea, $9),
       (select r.refund_id from tekil.refund r where r.merchant_id = $1 and r.merchant_key = $2 and not r.key_reused)
