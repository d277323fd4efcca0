-- Carries the items of the day $1 that are of the kinds $2 (null: all the rest), with the note $3, as the signed-in operator.
select case when a ->> 'code' = 'no_change' then 'done' else a ->> 'outcome' end, a ->> 'code'
  from console.carry_day_items(gen_random_uuid(), $1::text, case when $2::text is not null then
           array(select i.item from console.day_items($1::text::date) i where i.kind = any ($2::text::text[])) end, $3::text) a
