-- needs: operations/attempt_request recovery/restore_claim recovery/restore_requests recovery/server_identity
-- Anything open at the restore point may have been sent afterwards. So each open operation gets an attempt without
-- a response, from its creation until now. Recovery then inquires, re-sends within the key window, or leaves it Unknown.
-- Returns counts of payments. Refuses a clock that is behind the data, because key windows depend on it.
create or replace function tekil.mark_possibly_sent(instance uuid)
    returns table (claimed bigint, kept bigint, processing bigint, unknown bigint)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment timestamptz := clock_timestamp();
    newest constant timestamptz := greatest(
        (select max(e.at) from (select x.at from tekil.key_event x order by x.event_id desc limit 1000) e),
        (select max(p.updated_at) from (select x.updated_at from tekil.payment x order by x.created_at desc limit 1000) p));
    claim tekil.idempotency_record;
    open_ids uuid[];
begin
    if newest > moment + interval '1 minute' then
        raise exception 'this computer''s clock says %, and the backup holds events of %: set the clock right first',
            moment, newest using errcode = '22023';
    end if;
    update tekil.server_state set identity = tekil.server_identity(), restored_at = moment;
    open_ids := array(select r.operation_id from tekil.idempotency_record r
                       where r.status in ('Processing', 'Unknown')
                       order by r.merchant_id, r.idempotency_key for no key update);
    claimed := 0;
    kept := 0;
    for claim in
        select r.* from tekil.idempotency_record r
         where r.operation_id = any (open_ids) and not exists (select from tekil.operation o where o.operation_id = r.operation_id)
         order by r.created_at, r.operation_id
    loop
        claimed := claimed + 1;
        kept := kept + (not tekil.restore_claim(claim, instance))::int;
    end loop;
    perform tekil.restore_requests(instance); -- may start refunds
    open_ids := array(select r.operation_id from tekil.idempotency_record r where r.status in ('Processing', 'Unknown'));
    moment := clock_timestamp();

    select count(*) filter (where p.status = 'Processing'), count(*) filter (where p.status = 'Unknown')
      into processing, unknown from tekil.payment p where p.operation_id = any (open_ids);
    insert into tekil.stored_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, request_body,
        send_before, state, why, started_at, ended_at)
    select r.operation_id, coalesce(a.last, 0) + 1, r.provider_id, r.lease_epoch, instance, coalesce(a.request_body, ''),
           moment, 'no_answer', 'restored', least(o.id_made_at, r.created_at), moment
      from tekil.idempotency_record r
     cross join lateral (select x.id_made_at from tekil.operation x where x.operation_id = r.operation_id limit 1) o
     cross join lateral (select max(x.attempt) as last, min(x.request_body) as request_body
                           from tekil.attempt_request x where x.operation_id = r.operation_id) a
     where r.operation_id = any (open_ids);
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select r.merchant_id, r.idempotency_key, r.operation_id, 'takeover', instance, '{"from":"restore"}', moment
      from tekil.idempotency_record r where r.operation_id = any (open_ids);
    -- A running engine may hold an epoch that was lost with the restore, so the new one must be far beyond it.
    update tekil.idempotency_record r
       set lease_epoch = r.lease_epoch + 1000000, lease_holder = null, locked_until = moment, recovery_tries = 0
     where r.operation_id = any (open_ids) and exists (select from tekil.operation o where o.operation_id = r.operation_id offset 0);
    -- A hold may have been captured or canceled since. Open pages are asked about anyway.
    update tekil.staged_payment s set inquiry_at = moment, inquiries = 2
      from tekil.payment p, tekil.provider v
     where p.stage = 'Authorized' and s.payment_id = p.operation_id and v.provider_id = s.provider_id and v.can_inquiry and v.kind <> 'internal';
    return next;
end
$$;
revoke all on function tekil.mark_possibly_sent(uuid) from public;
