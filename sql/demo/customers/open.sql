-- Opens and funds the customers' accounts.
with opened as materialized (
    select tekil.open_account(c.currency, c.name, 'customer') as account_id, c.balance_minor
      from unnest($1::text[], $2::text[], $3::bigint[]) c (name, currency, balance_minor))
select count(tekil.fund_account(gen_random_uuid(), o.account_id, o.balance_minor, 'demo')) from opened o
