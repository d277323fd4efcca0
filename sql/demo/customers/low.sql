-- The accounts of $1 that hold less than twenty of their typical payments ($2), each with its salary.
select c.account_id, c.typical_minor * (40 + c.account_id * 7 % 60)
  from unnest($1::bigint[], $2::bigint[]) c (account_id, typical_minor)
  join tekil.account_balance b on b.account_id = c.account_id
 where b.available_minor < 20 * c.typical_minor
