-- The payment $2 that the merchant $1 wants to refund under the key $3 with the reason $4 and the metadata $5. Its columns
-- are null if the merchant has no such payment. A used key gets its response even if refunds are off by now.
-- `earlier` is a refund that has the key, although the key's record is gone.
select m.refunds_allowed or earlier.refund_id is not null or k.kind is not distinct from 'refund', p.currency, v.name, p.collection_account_id,
       p.payment_type, p.invoice_id, p.invoice_is_number, earlier.refund_id,
       case when (earlier.operation_id, earlier.reason, earlier.metadata) is not distinct from ($2, $4::text, $5::text)
            then earlier.amount_minor end
  from tekil.merchant m
  left join tekil.payment p on p.operation_id = $2 and p.merchant_id = m.merchant_id
  left join tekil.provider v on v.provider_id = p.provider_id
  left join tekil.key_record($1, $3) k on true
  left join tekil.refund earlier on earlier.merchant_id = $1 and earlier.merchant_key = $3 and not earlier.key_reused and k.kind is null
 where m.merchant_id = $1
