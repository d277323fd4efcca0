-- See card_payments.sql.
select pg_temp.card_payment($1::uuid, $2, $3::bigint, $4, $5::bigint)
