-- Decides the request $1 as the signed-in operator. Returns the outcome and its code.
select a ->> 'outcome', a ->> 'code'
  from console.action_request r, console.decide_action(gen_random_uuid(), r.request_id, r.version, r.effect_hash, $2::text, $3::text) a
 where r.request_id = $1::uuid
