-- The engines seen in the last day, running ones first.
select e.instance_id::text, e.state, e.program, e.host, e.pid, array_to_string(e.roles, ', '), e.heartbeat_us, e.started_us,
       e.version, e.admin_url
  from console.engine_instance e
 where e.heartbeat_at > clock_timestamp() - interval '1 day'
 order by array_position(array['running', 'draining', 'silent', 'stopped'], e.state), e.started_us desc limit 100
