-- needs: console/version
-- The trial balances of closed days. Credit balances are positive.
create view console.day_balance as
select b.day, b.account_code, b.account_name, b.currency, c.exponent, b.opening_minor, b.debit_minor, b.credit_minor, b.closing_minor
  from tekil.day_balance b join tekil.currency c on c.code = b.currency;
grant select on console.day_balance to tekil_support, tekil_auditor, tekil_admin;
