-- needs: console/version
-- About how many accounts there are, as the planner last counted; a list never counts its table.
create view console.account_estimate as
select case when c.reltuples >= 0 then c.reltuples::bigint end as accounts
  from pg_catalog.pg_class c where c.oid = 'tekil.account'::pg_catalog.regclass;
grant select on console.account_estimate to tekil_support, tekil_auditor, tekil_admin;
