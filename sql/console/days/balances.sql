-- The trial balance of some days, with debit balances positive. A sum beyond 64 bits is null here; the export has it.
-- Two rows of each currency follow it, `matched` and `posted`, which compare the statements with the bank postings.
with days as (select :first_day::date as first_day, :last_day::date as last_day)
select b.account_code, b.account_name, b.currency, b.exponent, case when abs(b.opening_minor) < 9e18 then -b.opening_minor::bigint end,
       case when b.debit_minor < 9e18 then b.debit_minor::bigint end, case when b.credit_minor < 9e18 then b.credit_minor::bigint end,
       case when abs(b.closing_minor) < 9e18 then -b.closing_minor::bigint end
  from days d, console.trial_balance(d.first_day, d.last_day) b
union all
select s.code, '', c.currency, c.exponent, null, greatest(s.minor, 0)::bigint, greatest(-s.minor, 0)::bigint, null
  from days d, console.bank_comparison(d.first_day, d.last_day) c,
       lateral (values ('matched', c.matched_minor), ('posted', c.posted_minor)) s (code, minor)
 order by 3, 1
