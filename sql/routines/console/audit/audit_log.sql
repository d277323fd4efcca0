-- needs: console/version
-- Who did what, for auditors and who sets up. A row without a number waits for its seal. Pages go by (at, entry_id).
create view console.audit_log as
select l.entry_id, c.number, l.at, (extract(epoch from l.at) * 1000000)::bigint as at_us, l.actor_kind, l.actor, l.act,
       l.subject, l.client_action_id, l.facts
  from tekil.audit_log l left join tekil.audit_chain c on c.entry_id = l.entry_id;
grant select on console.audit_log to tekil_auditor, tekil_admin;
