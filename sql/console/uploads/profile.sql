-- One profile with its text, as it is now.
select p.name, p.title, p.version, p.origin, p.state, p.problem, p.changed_by, p.changed_us, p.reason::text, p.content,
       exists (select from console.engine_instance e where e.state = 'running' and 'reconcile' = any (e.roles)) as engine_runs
  from console.settlement_profile p where p.name = :name
