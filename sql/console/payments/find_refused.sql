-- The latest refusal of this idempotency key, and how many there were.
select r.merchant, r.cause, r.at_us, (sum(r.times) over ())::bigint
  from console.refused_request r where r.idempotency_key = :key order by r.at_us desc limit 1
