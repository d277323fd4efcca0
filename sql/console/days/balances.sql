-- The trial balance of some days, with debit balances positive. A sum beyond 64 bits is null here; the export has it.
select b.account_code, b.account_name, b.currency, b.exponent, case when abs(b.opening_minor) < 9e18 then -b.opening_minor::bigint end,
       case when b.debit_minor < 9e18 then b.debit_minor::bigint end, case when b.credit_minor < 9e18 then b.credit_minor::bigint end,
       case when abs(b.closing_minor) < 9e18 then -b.closing_minor::bigint end
  from console.trial_balance(:first_day::date, :last_day::date) b order by b.currency, b.account_code
