-- The merchant API's transfers.

-- name: make
-- Makes transfers, once per idempotency key, and returns their outcomes in order. See tekil.make_transfers.
-- parameters: merchant[] key[] id[] hash[] reference[] source[] target[] amount[] currency[] description[] metadata[] hash_version instance
select t.outcome, t.first_id, t.response_status, t.body
  from tekil.make_transfers(array(
       select row (i.merchant, i.key, i.id, 'transfer', null, :hash_version::smallint, i.hash, i.source, null, null, null, i.reference, false,
                   i.amount, i.currency, i.description, null, null, i.target, null, null, i.metadata)::tekil.claim_row
         from unnest(:merchant::bigint[], :key::text[], :id::uuid[], :hash::bytea[], :reference::text[], :source::bigint[], :target::bigint[],
                     :amount::bigint[], :currency::text[], :description::text[], :metadata::text[])
              i (merchant, key, id, hash, reference, source, target, amount, currency, description, metadata)), :instance) t
 order by array_position(:id, t.operation_id)

-- name: look_up
-- A merchant's transfer.
select tekil.versioned_json($1, tekil.transfer_json(t)) from tekil.merchant_transfer t where t.merchant_id = $1 and t.transfer_id = $2
