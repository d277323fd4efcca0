-- needs: console/version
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
