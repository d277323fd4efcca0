-- Ends a job with what came of it. No row: it is not this engine's any more.
update tekil.settlement_job j
   set state = $4, result = $5::jsonb, problem = $6, file_id = $7, reason = $8::jsonb, ended_at = clock_timestamp()
 where j.job_id = $1 and j.lease_holder = $2 and j.lease_epoch = $3 and j.state = 'running'
returning j.job_id
