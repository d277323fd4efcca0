-- needs: console/version
-- Every alarm that an engine has raised. cleared_at is null while it is active.
create view console.alarm_history as
select a.alarm_id, a.kind, a.subject, a.priority, a.peak, a.threshold, a.cause, a.cleared_at,
       (extract(epoch from a.began_at) * 1000000)::bigint as began_us,
       (extract(epoch from a.raised_at) * 1000000)::bigint as raised_us,
       (extract(epoch from a.cleared_at) * 1000000)::bigint as cleared_us
  from tekil.alarm a where a.raised_at is not null;
grant select on console.alarm_history to tekil_support, tekil_auditor, tekil_admin;
