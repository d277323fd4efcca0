-- Processes the request messages of the payments $1: the inbox rows and the leases commit together. Copies that arrive at
-- the same time wait for each other at the inbox's primary key. A payment waits for a worker while nobody holds its first
-- lease; any other payment is left alone. Returns a row for each leased payment, and a bare id for each missing one.
-- is_late: the payment waited past its grace or across a server restart, which may have been a restore.
with input as (
    select i.operation_id, (select true from tekil.payment p where p.operation_id = i.operation_id) is true as is_known
      from (select distinct x from unnest($1::uuid[]) x) i (operation_id)),
fresh as (
    insert into tekil.processed_message (consumer, message_id, processed_at)
    select 'worker', tekil.message_id(i.operation_id, 1, 'PaymentRequested', null), clock_timestamp()
      from input i where i.is_known order by i.operation_id
    on conflict do nothing
    returning left(message_id, 36)::uuid as operation_id),
waiting as (
    select r.operation_id, r.merchant_id, r.idempotency_key,
           r.locked_until < clock_timestamp() or r.created_at < pg_postmaster_start_time() as is_late
      from fresh f join tekil.idempotency_record r on r.operation_id = f.operation_id
     where r.kind = 'payment' and r.lease_holder is null and r.lease_epoch = 1 and r.completed_at is null
       and not exists (select from tekil.provider_attempt a where a.operation_id = r.operation_id)
     order by r.merchant_id, r.idempotency_key for no key update of r),
taken as (
    update tekil.idempotency_record r
       set lease_epoch = r.lease_epoch + 1, lease_holder = $2::uuid, locked_until = clock_timestamp() + $3::interval
      from waiting w where (r.operation_id, r.merchant_id, r.idempotency_key) = (w.operation_id, w.merchant_id, w.idempotency_key)
    returning r.*, w.is_late),
events as (
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id)
    select t.merchant_id, t.idempotency_key, t.operation_id, 'dequeued', $2::uuid from taken t)
select t.operation_id, t.lease_epoch, t.merchant_id, t.idempotency_key, t.provider_id, t.invoice_id, t.invoice_is_number,
       t.amount_minor, t.currency, t.is_late, t.payment_method, t.buyer
  from taken t
union all
select i.operation_id, null, null, null, null, null, null, null, null, null, null, null from input i where not i.is_known
