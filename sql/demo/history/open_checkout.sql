-- See checkouts.sql.
select pg_temp.open_checkout($1::uuid, $2, $3::bigint)
