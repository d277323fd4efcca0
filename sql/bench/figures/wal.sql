-- The position of the write-ahead log, in bytes.
select (pg_current_wal_lsn() - '0/0')::bigint
