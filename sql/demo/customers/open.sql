-- Opens and funds the customers' accounts. Each funding's id follows from the customer's index, which is how they are found again.
with opened as materialized (
    select tekil.open_account(c.currency, c.name, 'customer') as account_id, c.balance_minor, c.place - 1 as index
      from unnest($1::text[], $2::text[], $3::bigint[]) with ordinality c (name, currency, balance_minor, place))
select count(tekil.fund_account(md5('demo customer ' || o.index)::uuid, o.account_id, o.balance_minor, 'demo')) from opened o
