-- Why the storage profile refuses the key $1, if it does.
select tekil.key_refusal($1::text)
