-- What has not ended: claimed only, payments under way, those of them that may have reached their provider, Unknown ones.
select count(*) filter (where p.operation_id is null), count(*) filter (where r.status = 'Processing' and p.status is not null),
       count(*) filter (where r.status = 'Processing' and p.status is not null
           and exists (select from tekil.provider_attempt a where a.operation_id = r.operation_id and a.state <> 'not_sent')),
       count(*) filter (where r.status = 'Unknown')
  from tekil.idempotency_record r
  left join tekil.payment p on p.operation_id = coalesce(r.payment_id, r.operation_id)
 where r.kind not in ('refund', 'account', 'withdrawal') and r.status in ('Processing', 'Unknown')
