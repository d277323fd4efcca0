-- A customer, in one row for each wallet and each other account that they paid from.
select c.merchant, c.customer_id, c.checked_since_us, a.account_id, a.currency, a.exponent, a.available_minor, a.reserved_minor,
       a.owed_minor, a.status, a.account_id = any (c.wallets)
  from console.customer(:anchor) c
  left join lateral (select x.* from console.account x where x.account_id = any (c.wallets || array(select console.customer_accounts(:anchor)))
                     offset 0) a on true
 order by a.account_id
