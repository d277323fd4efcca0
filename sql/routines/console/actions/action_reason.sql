-- needs: console/version
-- The reasons that each kind of act may be asked for with.
create view console.action_reason as
select r.kind, r.code, r.meaning, r.is_offered from tekil.action_reason r;
grant select on console.action_reason to tekil_support, tekil_auditor, tekil_admin;
