-- Deletes notifications after 7 days, sent or not. Those about an open alarm or request stay, or they would be queued again.
create or replace function tekil.purge_notifications(moment timestamptz) returns void
    language sql
    set search_path = pg_catalog
as $$
    delete from tekil.notification d
     where d.notification_id = any (array(
        select n.notification_id from tekil.notification n
         where n.created_at < moment - interval '7 days'
           and not exists (select from tekil.alarm a
                            where a.alarm_id = n.alarm_id and coalesce(a.cleared_at, moment) > moment - interval '1 day')
           and not exists (select from tekil.action_request r where r.request_id = n.request_id and r.state = 'pending')
         limit 5000))
$$;
revoke all on function tekil.purge_notifications(timestamptz) from public;
