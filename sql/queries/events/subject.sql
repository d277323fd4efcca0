-- The payment or refund of this provider that an event is about. The epoch is that of a lease which nobody holds: under it
-- the event is what an inquiry's answer would be; 0 where somebody works on it, and only an end counts.
select 'payment' as kind, p.amount_minor, p.currency, case when r.lease_holder is null then coalesce(r.lease_epoch, 0) else 0 end,
       p.merchant_id, p.idempotency_key, p.operation_id, p.provider_reference,
       (select v.kind <> 'generic' from tekil.provider v where v.provider_id = $1) as is_translated
  from tekil.payment p left join tekil.idempotency_record r on r.operation_id = p.operation_id
 where p.operation_id = $2 and p.provider_id = $1
 union all
select 'refund', f.amount_minor, f.currency, case when f.lease_holder is null then f.lease_epoch else 0 end, p.merchant_id,
       p.idempotency_key, p.operation_id, f.provider_reference, (select v.kind <> 'generic' from tekil.provider v where v.provider_id = $1)
  from tekil.refund f join tekil.payment p on p.operation_id = f.operation_id
 where f.refund_id = $2 and f.provider_id = $1
