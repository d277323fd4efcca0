-- The merchant API's payments.

-- name: complete
-- Finishes the ordinary charges of a batch. See tekil.complete_charges.
-- parameters: id[] reference[] http_status[] response[] instance announce has_code[]
select c.operation_id,
       case when (:has_code::boolean[])[array_position(:id::uuid[], c.operation_id)]
            then tekil.respond_with_authorization_code(c.operation_id, c.response_body) else c.response_body end
  from tekil.complete_charges(:id::uuid[], :reference::text[], :http_status::int[], :response::text[],
                              :instance::uuid, :announce::boolean) c

-- name: shrink_records
-- Shrinks or deletes up to $1 expired records. See tekil.expire_keys.
select shrunk, deleted from tekil.expire_keys($1::bigint)

-- name: target
-- The payment that each refund, capture or cancellation names. Its columns are null if the merchant has no such payment.
-- A used key gets its response even if refunds are off by now. `earlier` is a refund that has the key, although the key's record is gone
-- or has lost its hash. An erasure may have removed its reason and metadata.
-- `refundable` is only for a full refund of a Completed payment.
-- parameters: merchant[] payment[] key[] is_refund[] reason[] metadata[] is_full[]
select (not i.is_refund or m.refunds_allowed or earlier.refund_id is not null or k.kind = 'refund') is true as is_allowed,
       p.currency, p.amount_minor, v.name as provider, case when i.is_refund then p.collection_account_id else p.account_id end as account,
       p.payment_type, p.invoice_id, p.invoice_is_number, earlier.refund_id as earlier,
       case when (earlier.operation_id, earlier.reason, earlier.metadata) is not distinct from (i.payment, i.reason, i.metadata)
                 or earlier.operation_id = i.payment and num_nonnulls(earlier.reason, earlier.metadata) = 0
            then earlier.amount_minor end as earlier_amount,
       case when i.is_full and p.status = 'Completed' then tekil.refundable(i.payment) end as refundable, k.kind is not null as is_key_used
  from unnest(:merchant::bigint[], :payment::uuid[], :key::text[], :is_refund::boolean[], :reason::text[], :metadata::text[], :is_full::boolean[])
       with ordinality i (merchant, payment, key, is_refund, reason, metadata, is_full)
  left join tekil.merchant m on m.merchant_id = i.merchant
  left join lateral (select * from tekil.payment x where x.operation_id = i.payment offset 0) p on p.merchant_id = i.merchant
  left join tekil.provider v on v.provider_id = p.provider_id
  left join tekil.key_record(i.merchant, i.key) k on true
  left join lateral (select * from tekil.refund x where i.is_refund and (k.kind is distinct from 'refund' or k.hash_version = 0)
                        and x.merchant_id = i.merchant and x.merchant_key = i.key and not x.key_reused offset 0) earlier on true
 order by i.ordinality

-- name: accept
-- Accepts claimed operations: identity, reservation over the locked balance, payment. See tekil.accept_claims.
select operation_id, outcome, first_operation_id, response_status, response_body
  from tekil.accept_claims(true, $1::uuid[], $2::bigint[], $3::uuid)
