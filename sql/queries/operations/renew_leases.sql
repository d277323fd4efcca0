-- Renews the leases of operations that this engine still works on. One that is not returned is no longer its own.
-- A locked record is left for the next time, so that it delays no other.
with own as (
    select r.operation_id, r.lease_epoch
      from unnest($1::uuid[], $2::bigint[]) as i (operation_id, lease_epoch)
      join tekil.idempotency_record r on r.operation_id = i.operation_id and r.lease_epoch = i.lease_epoch
     where r.completed_at is null),
held as (
    select r.operation_id, r.merchant_id, r.idempotency_key from own join tekil.idempotency_record r using (operation_id, lease_epoch)
       for no key update of r skip locked),
renewed as (
    update tekil.idempotency_record r set locked_until = clock_timestamp() + $3::interval
      from held h where (r.operation_id, r.merchant_id, r.idempotency_key) = (h.operation_id, h.merchant_id, h.idempotency_key)
    returning r.operation_id)
select o.operation_id, o.operation_id in (select operation_id from renewed) as is_renewed from own o
