-- The operation of its provider that each event is about, or nulls. The epoch is that of a lease which nobody holds: under it
-- the event counts like the response to an inquiry. It is 0 while an engine works on the operation, so that only a final outcome counts.
-- parameters: provider[] id[]
select o.kind, o.amount_minor, o.currency, case when r.lease_holder is null then coalesce(r.lease_epoch, 0) else 0 end as epoch,
       o.merchant_id, coalesce(p.idempotency_key, o.idempotency_key) as key, coalesce(p.operation_id, o.operation_id) as payment,
       o.provider_reference, (select v.kind <> 'generic' from tekil.provider v where v.provider_id = i.provider) as is_translated,
       p.stage is not null as is_staged
  from unnest(:provider::bigint[], :id::uuid[]) with ordinality i (provider, id)
  left join lateral (select * from tekil.operation x where x.operation_id = i.id limit 1) o on o.provider_id = i.provider
  left join tekil.payment p on p.operation_id = o.payment_id
  left join tekil.idempotency_record r on r.operation_id = i.id
 order by i.ordinality
