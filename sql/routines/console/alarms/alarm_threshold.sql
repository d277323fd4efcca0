-- needs: console/version
-- The alarm thresholds and their rules. A null threshold: the alarm is off. unknown_age is a state alarm and has no delays.
create view console.alarm_threshold as
select substr(l.limit_id, length('alarm_') + 1) as name, l.limit_id, l.value as threshold, u.unit, u.at_most,
       coalesce(r.priority, 1) as priority, extract(epoch from r.raise_after)::bigint as raise_after_seconds,
       extract(epoch from r.clear_after)::bigint as clear_after_seconds, r.clear_percent, r.min_events
  from tekil.action_limit l
  join tekil.limit_measure u on u.measure = l.measure
  left join tekil.alarm_rule r on r.limit_id = l.limit_id
 where starts_with(l.limit_id, 'alarm_');
grant select on console.alarm_threshold to tekil_support, tekil_auditor, tekil_admin;
