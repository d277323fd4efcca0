-- Writes what happened to keys after the claim and outside a batch's own transaction: duplicates, mismatches, replays.
-- One row for each run of equal events, dated by the age of its first one ($7, microseconds).
insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
select i.merchant_id, i.idempotency_key, i.operation_id, i.kind, $5::uuid, jsonb_build_object('times', i.times),
       statement_timestamp() - interval '1 microsecond' * i.age_us
  from unnest($1::bigint[], $2::text[], $3::uuid[], $4::text[], $6::bigint[], $7::bigint[])
       as i (merchant_id, idempotency_key, operation_id, kind, times, age_us)
 order by i.age_us desc
