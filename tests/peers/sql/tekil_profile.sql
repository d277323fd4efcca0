-- Prints the cost of each statement and table per payment.
\pset format aligned
\pset tuples_only off
SELECT count(*) AS payments FROM tekil.payment \gset

SELECT toplevel,
       round(total_exec_time * 1000 / :payments) AS microseconds,
       round(calls::numeric / :payments, 3) AS calls,
       round(wal_bytes / :payments) AS wal_bytes,
       left(regexp_replace(regexp_replace(query, '--[^\n]*', '', 'g'), '\s+', ' ', 'g'), 110) AS statement
FROM pg_stat_statements
ORDER BY total_exec_time DESC
LIMIT 40;

SELECT relname AS table,
       round(n_tup_ins::numeric / :payments, 1) AS inserts,
       round(n_tup_upd::numeric / :payments, 1) AS updates,
       round(n_tup_hot_upd::numeric / :payments, 1) AS hot_updates,
       (SELECT count(*) FROM pg_index WHERE indrelid = relid) AS indexes,
       (SELECT count(*) FROM pg_constraint WHERE conrelid = relid AND contype = 'f') AS foreign_keys,
       (SELECT count(*) FROM pg_constraint WHERE conrelid = relid AND contype = 'c') AS checks,
       pg_total_relation_size(relid) / :payments AS bytes
FROM pg_stat_user_tables
WHERE n_tup_ins + n_tup_upd > :payments / 2
ORDER BY bytes DESC;
