-- needs: console/version
-- Who did what, for auditors and who sets up. A row without a number waits for its seal. Pages go by (at, entry_id).
create view console.audit_log as
select l.entry_id, c.number, l.at, (extract(epoch from l.at) * 1000000)::bigint as at_us, l.actor_kind, l.actor, l.act,
       l.subject, l.client_action_id, l.facts,
       -- Some subjects are a bare number or name. This always has the form "account 101".
       concat_ws(' ', case when l.act like 'account.%' and l.subject ~ '^[0-9]+$' then 'account'
                           when l.act in ('action.request', 'setup.change')
                               then (select k.object from tekil.action_kind k where k.kind = l.facts ->> 'kind') end, l.subject) as object
  from tekil.audit_log l left join tekil.audit_chain c on c.entry_id = l.entry_id;
grant select on console.audit_log to tekil_auditor, tekil_admin;
