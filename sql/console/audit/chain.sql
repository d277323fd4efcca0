-- Sealed entries by number, each seal beside its last entry.
select c.number, c.entry_id, c.at_text, c.actor_kind, c.actor_oid, c.actor, c.act, c.subject, c.client_action_id, c.facts, c.hash,
       c.seal_first, c.seal_previous, c.seal_head, c.sealed_at, c.key_id, c.signature
  from console.audit_chain c
 where c.number between :first::bigint and :last::bigint
 order by c.number
