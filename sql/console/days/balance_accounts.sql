-- The accounts behind one row of the trial balance, with the same signs.
select a.account_id, a.owner, :currency::text as currency, :exponent::int as exponent,
       case when abs(a.opening_minor) < 9e18 then -a.opening_minor::bigint end as opening_minor,
       case when a.debit_minor < 9e18 then a.debit_minor::bigint end as debit_minor,
       case when a.credit_minor < 9e18 then a.credit_minor::bigint end as credit_minor,
       case when abs(a.closing_minor) < 9e18 then -a.closing_minor::bigint end as closing_minor
  from console.trial_balance_accounts(:first_day::date, :last_day::date, :code::text, :currency::text, :limit::int) a
