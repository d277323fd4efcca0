-- The trial balance of some days, by currency and account code. The main currency is first. Debit balances are positive.
-- A sum beyond 64 bits is null here; the day's export has it.
select b.account_code, b.account_name, b.currency, b.exponent,
       case when abs(b.opening_minor) < 9e18 then -b.opening_minor::bigint end as opening_minor,
       case when b.debit_minor < 9e18 then b.debit_minor::bigint end as debit_minor,
       case when b.credit_minor < 9e18 then b.credit_minor::bigint end as credit_minor,
       case when abs(b.closing_minor) < 9e18 then -b.closing_minor::bigint end as closing_minor,
       case when sum(b.debit_minor) over total < 9e18 then (sum(b.debit_minor) over total)::bigint end as total_debit_minor,
       case when sum(b.credit_minor) over total < 9e18 then (sum(b.credit_minor) over total)::bigint end as total_credit_minor,
       sum(b.debit_minor - b.credit_minor) over total = 0 and sum(b.closing_minor) over total = 0 as is_balanced
  from console.trial_balance(:first_day::date, :last_day::date) b
window total as (partition by b.currency)
 order by b.currency <> (select console.main_currency()), b.currency, b.account_code collate "C"
