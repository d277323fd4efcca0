-- needs: console/version
-- Who moves the money, and how each one's settlement files are read.
create view console.provider as
select v.provider_id, v.name, v.settlement_profile from tekil.provider v;
grant select on console.provider to tekil_support, tekil_auditor, tekil_admin;
