-- Erases surveys and draft previews an hour after they ended. They hold a file's cells, and only an open dialog needs them.
update tekil.settlement_job j set result = null, draft = left(j.draft, 0)
 where j.job_id in (select o.job_id from tekil.settlement_job o
                     where (o.kind = 'survey' and o.result is not null or o.draft <> '')
                       and o.ended_at < statement_timestamp() - interval '1 hour'
                     limit 500 for no key update skip locked)
