-- needs: console/version
-- What people said to alarms; until: it is silent that long.
create view console.alarm_answer as
select a.answer_id, a.kind, a.subject, a.answer, a.reason, o.login as answered_by, (extract(epoch from a.until) * 1000000)::bigint as until_us,
       (extract(epoch from a.at) * 1000000)::bigint as at_us
  from tekil.alarm_answer a join tekil.operator o on o.operator_id = a.operator_id;
grant select on console.alarm_answer to tekil_support, tekil_auditor, tekil_admin;
