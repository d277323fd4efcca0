-- The cache of final responses.

-- name: final_responses
-- The committed final responses of these operations, with their position in the array. A tombstone has no response,
-- and a checkout's follows its payment.
select i.ord, r.hash_version, r.request_hash, r.response_status, r.response_body, (extract(epoch from r.expires_at) * 1000000)::bigint
  from unnest($1::uuid[]) with ordinality as i (operation_id, ord)
  join tekil.key_response r on r.operation_id = i.operation_id
 where r.response_status is not null and r.kind <> 'checkout'

-- name: generation
-- A text that names this database and changes with every restore, promotion, restart or erasure, and the server's clock in
-- microseconds. A standby returns no row, because it may lack commits.
select pg_catalog.concat_ws(' ', tekil.server_identity(), extract(epoch from s.restored_at), 'erased ' || extract(epoch from s.erased_at),
                            extract(epoch from pg_catalog.pg_postmaster_start_time())),
       (extract(epoch from clock_timestamp()) * 1000000)::bigint
  from tekil.server_state s
 where not pg_catalog.pg_is_in_recovery()
