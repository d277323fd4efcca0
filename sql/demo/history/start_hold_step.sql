-- See holds.sql.
select pg_temp.start_hold_step($1::uuid, $2, $3, $4::bigint, $5::bigint, $6)
