-- Deletes a claim whose request cannot be accepted, so that its key stays free. See tekil.drop_claims.
select tekil.drop_claims(array[l.operation_id], array[jsonb_build_object('code', $4::text)], $3::uuid, clock_timestamp())
  from (select r.operation_id from tekil.idempotency_record r
         where r.operation_id = $1 and r.lease_epoch = $2 and r.status = 'Processing' for update) l
