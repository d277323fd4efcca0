-- The engines with a recent heartbeat, oldest schema first. After a crash or a restore, no engine has a session.
-- $1 is the prefix of the database's roles.
select i.host || ':' || i.pid, i.version, coalesce((to_jsonb(i) ->> 'schema_version')::int, 0) as schema
  from tekil.engine_instance i
 where i.ended_at is null and i.heartbeat_at > clock_timestamp() - interval '30 seconds'
   and exists (select from pg_stat_activity a join pg_roles r on r.oid = a.usesysid
                where a.datname = current_database() and not r.rolsuper and pg_has_role(r.oid, $1::text || 'engine', 'usage')
                  and a.pid <> pg_backend_pid())
 order by schema
