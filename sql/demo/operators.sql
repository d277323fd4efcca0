-- The demo's operators.

-- name: note
-- Adds a note to a payment or a case as the signed-in operator. Returns the outcome and its code.
select a ->> 'outcome', a ->> 'code' from console.note(gen_random_uuid(), $1::text, $2::text, $3::text) a

-- name: take_case
-- Assigns the case $1 to the signed-in operator. Returns the outcome and its code.
select a ->> 'outcome', a ->> 'code' from console.take(gen_random_uuid(), 'case', $1::text) a

-- name: decide
-- Decides the request $1 as the signed-in operator. Returns the outcome and its code.
select a ->> 'outcome', a ->> 'code'
  from console.action_request r, console.decide_action(gen_random_uuid(), r.request_id, r.version, r.effect_hash, $2::text, $3::text) a
 where r.request_id = $1::uuid

-- name: save_profile
-- Saves a new settlement profile as the signed-in operator. Returns the outcome and its code.
select a ->> 'outcome', a ->> 'code' from console.save_profile(gen_random_uuid(), $1::text, $2::text, 0) a

-- name: request
-- Previews and requests an action as the signed-in operator. Returns the outcome, its code and the request's id.
select a ->> 'outcome', a ->> 'code', a #>> '{request,requestId}'
  from console.preview_action($1::text, $2::text, $3::bigint, $6::jsonb) v,
       console.request_action(gen_random_uuid(), $1::text, $2::text, (v ->> 'objectVersion')::bigint, v ->> 'effectHash', $3::bigint,
           $4::text, $5::text, $6::jsonb) a
