-- The rows of the trial balance's export, which adds the totals. Debit balances are positive.
select b.account_code, b.account_name, b.currency, b.exponent, -b.opening_minor::bigint as opening_minor,
       b.debit_minor::bigint, b.credit_minor::bigint, -b.closing_minor::bigint as closing_minor
  from console.trial_balance(:first_day::date, :last_day::date) b
 order by b.currency <> (select console.main_currency()), b.currency, b.account_code collate "C"
 limit :limit
