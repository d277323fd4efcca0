-- Deletes the bytes of one upload: a day after the last piece of an unfinished one, a week after the last job of one that
-- was not imported, and at the end of its retention for an imported one. Results of jobs that imported nothing go too.
with old as (
    select u.upload_id from tekil.settlement_upload u
     where u.state <> 'gone'
       and u.touched_at < clock_timestamp() - case
               when exists (select from tekil.settlement_job j where j.upload_id = u.upload_id and j.file_id is not null)
               then (select s.uploads from tekil.storage s)
               when u.state = 'open' then interval '1 day' else interval '7 days' end
       and not exists (select from tekil.settlement_job j where j.upload_id = u.upload_id and j.state in ('queued', 'running'))
     order by u.touched_at limit 1 for no key update skip locked),
pieces as (delete from tekil.settlement_piece p using old o where p.upload_id = o.upload_id),
seen as (update tekil.settlement_job j set result = null from old o where j.upload_id = o.upload_id and j.file_id is null)
update tekil.settlement_upload u set state = 'gone', touched_at = clock_timestamp() from old o where u.upload_id = o.upload_id
returning u.name
