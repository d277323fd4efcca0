-- A record of any kind, or null; whether an engine runs that makes status inquiries; and whether its assignee is signed out.
select r.record::text, exists (select from console.engine_instance e where e.state = 'running' and 'recovery' = any (e.roles)),
       case when r.record #>> '{waiting,assignee}' is not null then not exists (
           select from pg_stat_activity a where a.usename = r.record #>> '{waiting,assignee}' and a.datname = current_database()) end is true
  from console.record_of(:operation_id::uuid) r (record)
