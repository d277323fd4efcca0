-- Ends jobs that nobody works on any more: cancelled ones, and those that were begun so often ($1) and never ended.
update tekil.settlement_job j
   set state = case when j.cancel_at is null then 'failed' else 'cancelled' end, ended_at = clock_timestamp(),
       problem = case when j.cancel_at is null then $2::text end, reason = case when j.cancel_at is null then $3::jsonb end
 where j.state in ('queued', 'running') and j.locked_until < clock_timestamp() and (j.cancel_at is not null or j.tries >= $1::int)
