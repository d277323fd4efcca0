-- Engines and providers, as they run now.

-- The engines that were started on this database, with the age of each one's last heartbeat and its status.
create view console.engine_instance as
select i.instance_id, i.program, i.version, i.host, i.pid, i.roles, i.http,
       (extract(epoch from i.started_at) * 1000000)::bigint as started_us,
       (extract(epoch from i.heartbeat_at) * 1000000)::bigint as heartbeat_us,
       (extract(epoch from i.draining_at) * 1000000)::bigint as draining_us,
       (extract(epoch from i.ended_at) * 1000000)::bigint as ended_us,
       case when i.ended_at is not null then 'stopped'
            when i.heartbeat_at < clock_timestamp() - interval '5 seconds' then 'silent'
            when i.draining_at is not null then 'draining'
            else 'running' end as state,
       i.heartbeat_at, i.admin_url
  from tekil.engine_instance i;
grant select on console.engine_instance to tekil_support, tekil_auditor, tekil_admin;

-- The providers, and how each one's settlement files are read.
create view console.provider as
select v.provider_id, v.name, v.settlement_profile, v.can_inquiry from tekil.provider v;
grant select on console.provider to tekil_support, tekil_auditor, tekil_admin;

-- Each provider as the running engines see it: 'responding', 'idle' (none has called it), 'disabled', or why a circuit breaker
-- is not closed: 'unreachable', 'unauthorized' or 'rate_limited'.
create view console.provider_health as
select v.name as provider,
       coalesce(min(s.cause) filter (where s.breaker <> 'closed'),
                case when v.disabled then 'disabled' when count(s.provider_id) = 0 then 'idle' else 'responding' end) as health,
       max(s.usual_ms) as usual_ms
  from tekil.provider v
  left join (tekil.provider_state s
             join tekil.engine_instance i on i.instance_id = s.instance_id and i.ended_at is null
                                         and i.heartbeat_at >= statement_timestamp() - interval '5 seconds')
    on s.provider_id = v.provider_id
 group by v.provider_id;
grant select on console.provider_health to tekil_support, tekil_auditor, tekil_admin;

-- Each running engine's view of each provider: its circuit breaker, the calls in flight and the usual response time.
create view console.provider_state as
select s.instance_id, i.program, i.host, s.provider_id, v.name as provider, s.breaker, s.in_flight, s.usual_ms,
       (extract(epoch from s.since) * 1000000)::bigint as since_us,
       (extract(epoch from s.updated_at) * 1000000)::bigint as updated_us
  from tekil.provider_state s
  join tekil.engine_instance i on i.instance_id = s.instance_id and i.ended_at is null
  join tekil.provider v on v.provider_id = s.provider_id;
grant select on console.provider_state to tekil_support, tekil_auditor, tekil_admin;
