-- Whether the server's identity differs from the recorded one, a text that also changes when the server restarts, and whether
-- its only standby is synchronous. A standby accepts no writes, so it is checked once it is promoted.
select not pg_catalog.pg_is_in_recovery() and s.identity is distinct from i.identity,
       i.identity::text || extract(epoch from pg_catalog.pg_postmaster_start_time()),
       current_setting('synchronous_standby_names') <> '' and current_setting('synchronous_commit') not in ('off', 'local')
           and (select count(*) from pg_stat_get_wal_senders()) = 1
  from tekil.server_state s cross join tekil.server_identity() i (identity)
