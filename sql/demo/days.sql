-- The demo's closed days.

-- name: continue_close
-- Executes the next step of an approved close as the engine $1, without the usual pause. Returns the request's state.
select tekil.execute_action(r.request_id, r.lease_epoch, $1::uuid) from tekil.action_request r where r.kind = 'close_day' and r.state = 'approved'

-- name: name
-- The day $1 days before today, in the ledger's time zone.
select to_char((now() at time zone c.time_zone)::date - $1::int, 'YYYY-MM-DD') from tekil.ledger_calendar c

-- name: carry
-- Carries the items of the day $1 that are of the kinds $2 (null: all the rest), with the note $3, as the signed-in operator.
select case when a ->> 'code' = 'no_change' then 'done' else a ->> 'outcome' end, a ->> 'code'
  from console.carry_day_items(gen_random_uuid(), $1::text, case when $2::text is not null then
           array(select i.item from console.day_items($1::text::date) i where i.kind = any ($2::text::text[])) end, $3::text) a
