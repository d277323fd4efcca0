-- How far a job is; what it came to only once it has ended.
select j.job_id::text, j.kind, j.state, j.phase, j.done_bytes, j.total_bytes, j.problem, j.file_id,
       case when j.ended_us is not null then j.result::text end, j.upload_id::text, j.file_name, j.provider_id, j.profile,
       exists (select from console.engine_instance e where e.state = 'running' and 'reconcile' = any (e.roles)), j.requested_us,
       j.sheet, j.reason::text
  from console.job j where j.job_id = :job_id::uuid
