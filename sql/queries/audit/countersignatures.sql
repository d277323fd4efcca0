-- The facts of each entry with the action $1.
select l.facts::text from tekil.audit_log l where l.act = $1 order by l.entry_id
