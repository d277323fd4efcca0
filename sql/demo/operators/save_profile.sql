-- Saves a new settlement profile as the signed-in operator. Returns the outcome and its code.
select a ->> 'outcome', a ->> 'code' from console.save_profile(gen_random_uuid(), $1::text, $2::text, 0) a
