-- The operation of this provider that an event is about. The epoch is that of a lease which nobody holds: under it
-- the event is what an inquiry's answer would be; 0 where somebody works on it, and only an end counts.
select o.kind, o.amount_minor, o.currency, case when r.lease_holder is null then coalesce(r.lease_epoch, 0) else 0 end,
       o.merchant_id, coalesce(p.idempotency_key, o.idempotency_key), coalesce(p.operation_id, o.operation_id), o.provider_reference,
       (select v.kind <> 'generic' from tekil.provider v where v.provider_id = $1) as is_translated, p.stage is not null
  from tekil.operation o
  left join tekil.payment p on p.operation_id = o.payment_id
  left join tekil.idempotency_record r on r.operation_id = $2
 where o.operation_id = $2 and o.provider_id = $1
