-- Whether an engine runs that makes status inquiries.
select exists (select from console.engine_instance e where e.state = 'running' and 'recovery' = any (e.roles))
