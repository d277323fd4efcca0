-- Locks an unfinished backfill for one batch. $2 is its table, whose size is the planner's estimate.
select b.position, b.rows_done, (select greatest(c.reltuples, 0)::bigint from pg_class c where c.oid = to_regclass($2))
  from tekil.backfill b where b.version = $1 and b.finished_at is null for update
