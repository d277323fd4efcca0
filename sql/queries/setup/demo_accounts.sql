-- The accounts of the demo's customers, whose names end in their number.
select a.account_id, a.currency, n.number::bigint
  from tekil.account a, substring(a.owner_name from ' [(]C-(20[0-9]{3})[)]$') n (number)
 where a.kind = 'customer' and not a.is_wallet and a.status = 'open' and n.number is not null order by n.number
