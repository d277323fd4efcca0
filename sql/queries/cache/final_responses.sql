-- The committed final responses of these operations, with their position in the array. A tombstone has no response,
-- and a checkout's follows its payment.
select i.ord, r.hash_version, r.request_hash, r.response_status, r.response_body, (extract(epoch from r.expires_at) * 1000000)::bigint
  from unnest($1::uuid[]) with ordinality as i (operation_id, ord)
  join tekil.key_response r on r.operation_id = i.operation_id
 where r.response_status is not null and r.kind <> 'checkout'
