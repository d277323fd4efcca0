-- The number of the last sealed entry, and how many entries are not sealed yet.
select coalesce(max(l.number), 0), count(*) filter (where l.number is null) from console.audit_log l
