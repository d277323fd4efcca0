-- After a restore: every refund that has not ended may have been sent since the backup was made, so it gets an attempt
-- whose answer nobody saw, until now; a new epoch shuts out the old holders. Recovery then asks, or sends the same again
-- within the key's window, or leaves it Unknown; it never takes it for unsent.
create or replace function tekil.restore_refunds(instance uuid, moment timestamptz) returns void
    language sql
    set search_path = pg_catalog
as $$
    select from tekil.refund r where r.status in ('Processing', 'Unknown') order by r.refund_id for no key update;
    insert into tekil.refund_attempt (refund_id, attempt, lease_epoch, instance_id, request_body, send_before, state, why,
        started_at, ended_at)
    select r.refund_id, coalesce(a.last, 0) + 1, r.lease_epoch, instance, coalesce(a.request_body, ''), moment, 'no_answer',
           'restored', least(r.created_at, (select q.created_at from tekil.action_request q where q.refund_id = r.refund_id)), moment
      from tekil.refund r
      cross join lateral (select max(x.attempt) as last, min(x.request_body) as request_body
                            from tekil.refund_attempt x where x.refund_id = r.refund_id) a
     where r.status in ('Processing', 'Unknown');
    update tekil.refund r
       set lease_epoch = r.lease_epoch + 1000000, lease_holder = null, locked_until = moment, recovery_tries = 0
     where r.status in ('Processing', 'Unknown');
$$;
revoke all on function tekil.restore_refunds(uuid, timestamptz) from public;
