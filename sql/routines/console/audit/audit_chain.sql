-- needs: console/version
-- Sealed audit entries with the exact texts that were hashed. The last entry of a seal also has the seal's columns.
-- Times are those of tekil.utc_text, which operators may not call.
create view console.audit_chain as
select c.number, l.entry_id, l.at, to_char(l.at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') as at_text, l.actor_kind,
       l.actor_oid::text as actor_oid, l.actor, l.act, l.subject, l.client_action_id::text as client_action_id,
       l.facts::text as facts, encode(c.hash, 'hex') as hash, s.first_number as seal_first,
       encode(s.previous_hash, 'hex') as seal_previous, encode(s.head, 'hex') as seal_head,
       to_char(s.sealed_at at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') as sealed_at, s.key_id,
       encode(s.signature, 'hex') as signature
  from tekil.audit_chain c
  join tekil.audit_log l on l.entry_id = c.entry_id
  left join tekil.audit_seal s on s.last_number = c.number;
grant select on console.audit_chain to tekil_auditor, tekil_admin;
