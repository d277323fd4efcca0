-- needs: console/version
-- The way a request has taken, one row a change of state.
create view console.action_step as
select s.request_id, s.version, s.from_state, s.to_state, s.cause, (extract(epoch from s.at) * 1000000)::bigint as at_us
  from tekil.action_state_change s;
grant select on console.action_step to tekil_support, tekil_auditor, tekil_admin;
