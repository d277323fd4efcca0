-- needs: console/version
-- The checks of tekil.verify, by the same names: the check "zero sums" is the function tekil.verify_zero_sums.
create view console.integrity_check as
select replace(substr(p.proname, 8), '_', ' ') as name
  from pg_catalog.pg_proc p
 where p.pronamespace = 'tekil'::regnamespace and p.proname like 'verify\_%' and p.pronargs = 0;
grant select on console.integrity_check to tekil_auditor, tekil_admin;
