-- Key profiles and retention.

-- name: read
-- The storage settings, with periods in seconds.
select s.key_profile, s.key_partitions, extract(epoch from s.key_window)::bigint, extract(epoch from s.provider_bodies)::bigint,
       extract(epoch from s.inbox)::bigint, extract(epoch from s.uploads)::bigint
  from tekil.storage s

-- name: rotate_key_days
-- Adds and drops day partitions. See tekil.rotate_key_days.
select added, dropped, blocked from tekil.rotate_key_days()

-- name: set
-- Changes the storage settings. See tekil.set_storage.
select tekil.set_storage($1::text, $2::int, $3::interval, $4::interval, $5::interval, $6::interval, $7::text)

-- name: key_refusal
-- Why the storage profile refuses the key $1, if it does.
select tekil.key_refusal($1::text)

-- name: purge_bodies
-- Erases up to $1 provider bodies of each kind. See tekil.purge_bodies.
select tekil.purge_bodies($1::int)
