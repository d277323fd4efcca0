-- A customer, in one row for each wallet.
select c.merchant, c.customer_id, c.checked_since_us, a.account_id, a.currency, a.exponent, a.available_minor, a.reserved_minor,
       a.owed_minor, a.status
  from console.customer(:anchor) c
  left join lateral (select x.* from console.account x where x.account_id = any (c.wallets) offset 0) a on true
 order by a.account_id
