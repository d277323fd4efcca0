-- What this person was at: the latest job of theirs that has not ended, or ended in the last hour as a preview that nothing was
-- imported from.
select j.job_id::text
  from console.job j
 where j.requested_by = session_user and j.kind <> 'survey' and not j.is_draft
   and (j.state in ('queued', 'running')
        or j.kind = 'preview' and j.state in ('done', 'refused') and j.can_be_read
           and j.requested_at > statement_timestamp() - interval '1 hour'
           and not exists (select from console.job i where i.upload_id = j.upload_id and i.kind = 'import'))
 order by j.requested_at desc, j.job_id desc limit 1
