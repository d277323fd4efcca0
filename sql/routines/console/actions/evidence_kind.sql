-- needs: console/version
-- What evidence there is.
create view console.evidence_kind as
select e.kind, e.needs_file, e.meaning from tekil.evidence_kind e;
grant select on console.evidence_kind to tekil_support, tekil_auditor, tekil_admin;
