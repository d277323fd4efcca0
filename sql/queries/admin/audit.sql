-- Sealing, exporting and verifying the audit log.

-- name: first_problem
-- The first break in the chain, if there is one.
select subject || ' ' || problem from tekil.verify_audit() limit 1

-- name: number
-- Numbers and chains what waits for a seal; no row where there is nothing to do. See tekil.number_audit.
select first_number, last_number, previous_hash, head, sealed_at from tekil.number_audit($1::int)

-- name: keep_seal
-- Keeps the seal of what the same transaction has numbered, and the public key of its signature.
with key as (
    insert into tekil.audit_key (key_id, public_pem) select $6::text, $8::text where $6::text is not null
    on conflict (key_id) do nothing)
insert into tekil.audit_seal (first_number, last_number, previous_hash, head, sealed_at, key_id, signature)
values ($1, $2, decode($3, 'hex'), decode($4, 'hex'), $5::timestamptz, $6::text, decode($7, 'hex'))

-- name: entries
-- Rows of the audit log by their numbers, with the texts that were hashed.
select c.number, l.entry_id, tekil.utc_text(l.at), l.actor_kind, l.actor_oid::text, l.actor, l.act, l.subject,
       l.client_action_id::text, l.facts::text, encode(c.hash, 'hex')
  from tekil.audit_chain c join tekil.audit_log l on l.entry_id = c.entry_id
 where c.number between $1::bigint and $2::bigint order by c.number

-- name: seals
-- Seals of the audit log after a number, in their order, a page of them.
select s.first_number, s.last_number, encode(s.previous_hash, 'hex'), encode(s.head, 'hex'), tekil.utc_text(s.sealed_at),
       s.key_id, encode(s.signature, 'hex')
  from tekil.audit_seal s where s.last_number > $1::bigint order by s.last_number limit $2::int

-- name: keys
-- The public keys that seals of the audit log tell. Whether they are to be trusted is not for the database to say.
select k.key_id, k.public_pem from tekil.audit_key k order by k.key_id

-- name: write
-- Adds a row of the owner or an engine to the audit log. See tekil.write_audit.
select tekil.write_audit($1, null, $2, $3, $4, null, $5::jsonb)

-- name: waiting
-- How many rows of the audit log wait for a seal, and for how many seconds the oldest of them.
select count(*), coalesce(extract(epoch from clock_timestamp() - min(l.at)), 0)::bigint
  from tekil.audit_unsealed u join tekil.audit_log l on l.entry_id = u.entry_id

-- name: countersignatures
-- The facts of each entry with the action $1.
select l.facts::text from tekil.audit_log l where l.act = $1 order by l.entry_id

-- name: current_key
-- The id of the key that last signed a seal before entry $1 (null: at all). No row if none has.
select s.key_id from tekil.audit_seal s
 where s.key_id is not null and exists (select from tekil.audit_key) and s.last_number < coalesce($1::bigint, 9223372036854775807)
 order by s.last_number desc limit 1

-- name: state
-- Whether anything waits for a seal, and the hash under a remembered number; null where there is no such number.
select exists (select from tekil.audit_unsealed),
       (select encode(c.hash, 'hex') from tekil.audit_chain c where c.number = $1::bigint)

-- name: take_turn
-- Keeps every other sealer away until the transaction ends.
select from tekil.audit_turn for no key update

-- name: last_head
-- The last sealed entry of the audit log and its hash; no row before the first seal.
select s.last_number, encode(s.head, 'hex') from tekil.audit_seal s order by s.last_number desc limit 1
