-- The engine that processed the history. It stopped just before $2.
insert into tekil.engine_instance (instance_id, program, version, host, pid, roles, started_at, heartbeat_at, draining_at, ended_at, broker)
select $1::uuid, 'tekild', $3::text, 'pay-01', 2417, '{api,relay,worker,recovery,reconcile,actions,metrics,retention}',
       t.at - interval '31 days', t.at, t.at, t.at, 'postgres'
  from (select $2::timestamptz - interval '1 second' as at) t
