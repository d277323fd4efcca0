-- The PostgreSQL broker's routing: a payment request reaches the worker's queue only while its payment waits for a worker.
insert into tekil.queue_message (message_id, operation_id, body, next_at, created_at)
select i.message_id, i.operation_id, i.body, now(), now()
  from unnest($1::text[], $2::uuid[], $3::text[]) as i (message_id, operation_id, body)
 cross join lateral (select r.lease_holder, r.lease_epoch from tekil.idempotency_record r
                      where r.operation_id = i.operation_id and r.kind = 'payment' offset 0) r
 where r.lease_holder is null and r.lease_epoch = 1
on conflict do nothing
