-- Assigns the case $1 to the signed-in operator. Returns the outcome and its code.
select a ->> 'outcome', a ->> 'code' from console.take(gen_random_uuid(), 'case', $1::text) a
