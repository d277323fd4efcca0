-- A text that names this database and changes with every restore, promotion, restart or erasure, and the server's clock in
-- microseconds. A standby returns no row, because it may lack commits.
select pg_catalog.concat_ws(' ', tekil.server_identity(), extract(epoch from s.restored_at), 'erased ' || extract(epoch from s.erased_at),
                            extract(epoch from pg_catalog.pg_postmaster_start_time())),
       (extract(epoch from clock_timestamp()) * 1000000)::bigint
  from tekil.server_state s
 where not pg_catalog.pg_is_in_recovery()
