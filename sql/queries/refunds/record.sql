-- What stands under a key that was taken: whose it is, and the answer that repeats get.
select r.operation_id, r.request_hash, r.hash_version, r.status, r.response_status, r.response_body,
       r.shrunk_at is not null or r.response_status is not null and r.expires_at < clock_timestamp()
  from tekil.key_response r where r.merchant_id = $1 and r.idempotency_key = $2
