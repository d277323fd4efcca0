-- How many stored values are under the first key of $1, under its others, in clear text, and under an unknown key.
select count(*) filter (where s.key_id = ($1::text[])[1]), count(*) filter (where s.key_id = any (($1::text[])[2:])),
       count(*) filter (where s.key_id is null), count(*) filter (where s.key_id is not null and s.key_id <> all ($1::text[]))
  from tekil.stored_secret s
