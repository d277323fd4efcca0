-- Takes the oldest job that no other engine ($1) works on, for so long ($2).
with due as (
    select j.job_id from tekil.settlement_job j
     where j.state in ('queued', 'running') and (j.locked_until is null or j.locked_until < clock_timestamp())
     order by j.requested_at, j.job_id limit 1 for no key update skip locked)
update tekil.settlement_job j
   set state = 'running', phase = 'fetching', done_bytes = 0, total_bytes = u.size_bytes, lease_holder = $1,
       lease_epoch = j.lease_epoch + 1, locked_until = clock_timestamp() + $2::interval, tries = j.tries + 1,
       started_at = coalesce(j.started_at, clock_timestamp())
  from due d, tekil.settlement_upload u, tekil.operator o
 where j.job_id = d.job_id and u.upload_id = j.upload_id and o.operator_id = j.requested_by
returning j.job_id, j.lease_epoch, j.kind, u.upload_id, u.name, u.size_bytes, (extract(epoch from u.begun_at) * 1000000)::bigint,
          (select v.name from tekil.provider v where v.provider_id = j.provider_id), j.profile, o.login, j.tries,
          j.sheet, coalesce(j.header_row, 0), j.draft
