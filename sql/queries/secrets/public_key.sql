-- The published key for encrypting secrets, and whether an engine runs. No row if no engine has had a key.
select k.public_key, exists (select from tekil.engine_instance i
                              where i.ended_at is null and i.heartbeat_at > clock_timestamp() - interval '10 seconds')
  from tekil.secrets_key k
