-- What a merchant's refund request is about: whether it may refund, the payment's currency and provider (null if it has no
-- such payment), whether the key $3 was used for a refund before, and the provider's kind.
select m.refunds_allowed, p.currency, p.provider_id,
       exists (select from tekil.idempotency_record r where r.merchant_id = $1 and r.idempotency_key = $3 and r.kind = 'refund')
       or exists (select from tekil.refund r where r.merchant_id = $1 and r.merchant_key = $3 and not r.key_reused),
       (select v.kind from tekil.provider v where v.provider_id = p.provider_id)
  from tekil.merchant m
  left join tekil.payment p on p.operation_id = $2 and p.merchant_id = m.merchant_id
 where m.merchant_id = $1
