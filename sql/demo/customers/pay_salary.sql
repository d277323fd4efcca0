-- Credits the account $1 with $2.
select tekil.fund_account(gen_random_uuid(), $1::bigint, $2::bigint, 'demo')
