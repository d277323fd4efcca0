-- Writes what happened to keys after the claim and outside a batch's own transaction: duplicates, mismatches, replays.
-- One row for each run of equal events, dated by the age of its first one (:age_us, microseconds).
-- parameters: merchant[] key[] id[] kind[] instance times[] age_us[]
insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
select i.merchant_id, i.idempotency_key, i.operation_id, i.kind, :instance::uuid, jsonb_build_object('times', i.times),
       statement_timestamp() - interval '1 microsecond' * i.age_us
  from unnest(:merchant::bigint[], :key::text[], :id::uuid[], :kind::text[], :times::bigint[], :age_us::bigint[])
       as i (merchant_id, idempotency_key, operation_id, kind, times, age_us)
 order by i.age_us desc
