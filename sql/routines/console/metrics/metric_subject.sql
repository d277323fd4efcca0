-- needs: console/version metrics/metric_subject
-- The merchants and providers that console.metric_series names. The id gives each a stable colour in charts.
create view console.metric_subject as
select n.scope, n.subject_id, n.name from tekil.metric_subject n;
grant select on console.metric_subject to tekil_support, tekil_auditor, tekil_admin;
