-- The merchant API's transfers.

-- name: make
-- Makes transfers, once per idempotency key, and returns their outcomes in order. See tekil.make_transfers.
-- parameters: merchant[] key[] id[] hash[] reference[] source[] target[] amount[] currency[] description[] metadata[]
-- parameters: hash_version instance
select t.outcome, t.first_id, t.response_status, t.body
  from tekil.make_transfers(array(
       select tekil.claim_row(
                  merchant_id => i.merchant, idempotency_key => i.key, operation_id => i.id, kind => 'transfer',
                  hash_version => :hash_version::smallint, request_hash => i.hash, account_id => i.source,
                  credit_account_id => i.target, invoice_id => i.reference, invoice_is_number => false,
                  amount_minor => i.amount, currency => i.currency, description => i.description,
                  metadata => i.metadata)
         from unnest(:merchant::bigint[], :key::text[], :id::uuid[], :hash::bytea[], :reference::text[],
                     :source::bigint[], :target::bigint[], :amount::bigint[], :currency::text[], :description::text[],
                     :metadata::text[])
              i (merchant, key, id, hash, reference, source, target, amount, currency, description, metadata)),
       :instance) t
 order by array_position(:id, t.operation_id)

-- name: look_up
-- A merchant's transfer.
select tekil.versioned_json($1, tekil.transfer_json(t)) from tekil.merchant_transfer t where t.merchant_id = $1 and t.transfer_id = $2
