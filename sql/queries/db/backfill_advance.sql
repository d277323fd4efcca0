-- Records a batch. A null position ends the backfill.
update tekil.backfill
   set position = $2, rows_done = rows_done + $3, finished_at = case when $2::text is null then clock_timestamp() end
 where version = $1
