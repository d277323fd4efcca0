-- needs: console/version
-- The rules by which lines settle payments.
create view console.settlement_rule as select r.rule, r.meaning from tekil.settlement_rule r;
grant select on console.settlement_rule to tekil_support, tekil_auditor, tekil_admin;
