-- Previews and requests an action as the signed-in operator. Returns the outcome, its code and the request's id.
select a ->> 'outcome', a ->> 'code', a #>> '{request,requestId}'
  from console.preview_action($1::text, $2::text, $3::bigint, $6::jsonb) v,
       console.request_action(gen_random_uuid(), $1::text, $2::text, (v ->> 'objectVersion')::bigint, v ->> 'effectHash', $3::bigint,
           $4::text, $5::text, $6::jsonb) a
