-- needs: console/version
-- The limits that hold. A null value: none.
create view console.limit as
select l.limit_id, l.measure, m.unit, m.meaning, l.kind, l.role, l.currency, l.value, m.may_be_none, m.at_least, m.at_most, l.version,
       (extract(epoch from l.changed_at) * 1000000)::bigint as changed_us
  from tekil.action_limit l join tekil.limit_measure m on m.measure = l.measure;
grant select on console.limit to tekil_support, tekil_auditor, tekil_admin;
