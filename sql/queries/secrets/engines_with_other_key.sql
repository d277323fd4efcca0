-- The hosts of the running engines whose current secrets key is not $1.
select string_agg(distinct i.host, ', ') from tekil.engine_instance i
 where i.ended_at is null and i.heartbeat_at > clock_timestamp() - interval '10 seconds' and i.secrets_keys[1] is distinct from $1
