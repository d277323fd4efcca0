-- Each live engine's circuit breaker for each provider that it has called.
select s.instance_id::text || ' ' || s.provider, s.breaker, s.provider, e.host, e.pid, s.since_us, s.in_flight, s.usual_ms
  from console.provider_state s
  join console.engine_instance e on e.instance_id = s.instance_id and e.state in ('running', 'draining')
 order by s.breaker = 'closed', s.provider, e.started_us
