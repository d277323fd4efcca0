-- Which database this is, whether the server is a standby, and how much WAL it has replayed or made durable.
select (select s.system_identifier from pg_control_system() s) || '/' || current_database(), pg_is_in_recovery(),
       (case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_flush_lsn() end - '0/0')::bigint
