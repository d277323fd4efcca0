-- Encryption of stored secrets with the current key.

-- name: count
-- How many stored values are under the first key of $1, under its others, in clear text, and under an unknown key.
select count(*) filter (where s.key_id = ($1::text[])[1]), count(*) filter (where s.key_id = any (($1::text[])[2:])),
       count(*) filter (where s.key_id is null), count(*) filter (where s.key_id is not null and s.key_id <> all ($1::text[]))
  from tekil.stored_secret s

-- name: public_key
-- The published key for encrypting secrets, and whether an engine runs. No row if no engine has had a key.
select k.public_key, exists (select from tekil.engine_instance i
                              where i.ended_at is null and i.heartbeat_at > clock_timestamp() - interval '10 seconds')
  from tekil.secrets_key k

-- name: replace
-- Replaces a secret or a card token by its newly encrypted form. See tekil.replace_secret.
select tekil.replace_secret($1::uuid, $2::bytea, $3::bytea)

-- name: outdated
-- Values to encrypt with the first key of $1. See tekil.outdated_secrets.
select s.operation_id, s.value from tekil.outdated_secrets($1::text[], $2::int) s

-- name: engines_with_other_key
-- The hosts of the running engines whose current secrets key is not $1.
select string_agg(distinct i.host, ', ') from tekil.engine_instance i
 where i.ended_at is null and i.heartbeat_at > clock_timestamp() - interval '10 seconds' and i.secrets_keys[1] is distinct from $1

-- name: publish_key
-- Publishes the key that the console and admin commands encrypt secrets with.
insert into tekil.secrets_key as k (public_key) values ($1::bytea)
on conflict (is_only) do update set public_key = excluded.public_key where k.public_key <> excluded.public_key
