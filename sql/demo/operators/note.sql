-- Adds a note to a payment or a case as the signed-in operator. Returns the outcome and its code.
select a ->> 'outcome', a ->> 'code' from console.note(gen_random_uuid(), $1::text, $2::text, $3::text) a
