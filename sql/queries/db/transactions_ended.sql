-- Whether every transaction that wrote before $1 has ended.
select pg_snapshot_xmin(pg_current_snapshot()) >= $1::xid8
