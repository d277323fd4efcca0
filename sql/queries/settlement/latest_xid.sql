-- The id after that of the latest finished transaction, which shows how busy the server is.
select pg_snapshot_xmax(pg_current_snapshot())::text::bigint
