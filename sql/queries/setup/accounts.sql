-- At most $2 accounts after number $1, each as a JSON object.
select jsonb_build_object('accountId', a.account_id, 'kind', a.kind, 'purpose', a.purpose, 'owner', a.owner_name,
           'currency', a.currency, 'status', a.status,
           'available', round(b.available_minor / 10::numeric ^ c.exponent, c.exponent)::text,
           'reserved', round(b.reserved_minor / 10::numeric ^ c.exponent, c.exponent)::text)::text
  from tekil.account a
  join tekil.currency c on c.code = a.currency
 cross join lateral (select x.* from tekil.account_balance x where x.account_id = a.account_id offset 0) b
 where a.account_id > $1::bigint order by a.account_id limit $2::bigint
