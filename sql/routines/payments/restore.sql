-- A restored database has forgotten requests that providers may have executed.
--
-- So after a restore, a missing attempt no longer proves that nothing was sent. Every open operation gets an attempt
-- without a response, and recovery treats it like a timeout: it asks the provider before anything is sent or failed.
-- Refunds and withdrawals pause too, because merchants will retry requests whose keys the database has forgotten.
-- See docs/restore.md.
--
-- Locks: the server's state, and then every open record in key order.

-- If the server's identity has changed, marks the open operations as possibly sent, raises an alarm and returns a row.
-- commits_lost forces that, once for each start of the server. Operators stay bound to their logins, so that a failover
-- needs no administrator.
create or replace function tekil.detect_restore(instance uuid, commits_lost boolean)
    returns table (signal text, payments bigint)
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    seen constant jsonb := tekil.server_identity();
    known tekil.server_state;
begin
    -- 1. Find what has changed.
    select * into known from tekil.server_state for update;
    signal := case when known.identity - 'timeline' <> seen - 'timeline' then 'copy'
                   when known.identity <> seen then 'timeline'
                   when commits_lost and (known.restored_at > pg_postmaster_start_time()) is not true
                   then 'commits' end;

    -- 2. Pause outgoing money. Only the engines that were running can tell a failover from a point-in-time recovery.
    if commits_lost or signal = 'copy' then
        perform tekil.pause_outgoing(null);
    elsif signal = 'timeline' then
        perform tekil.pause_outgoing((
            select array_agg(i.instance_id) from tekil.engine_instance i
             where i.ended_at is null
               and i.heartbeat_at > coalesce(pg_last_xact_replay_timestamp() - interval '30 seconds',
                                             clock_timestamp() - interval '1 day')));
    end if;
    if signal is null then
        update tekil.server_state s set identity = seen where s.identity is null;
        return;
    end if;

    -- 3. Mark the open operations, and notify the operators.
    select m.processing + m.unknown into payments from tekil.mark_possibly_sent(instance) m;
    insert into tekil.alarm_event (kind, subject) values ('restore', signal);
    perform tekil.write_audit('engine', null, 'engine ' || instance, 'server.restore_detected', 'server', null,
        jsonb_build_object('before', known.identity, 'after', seen, 'payments', payments));
    return next;
end
$$;
grant execute on function tekil.detect_restore(uuid, boolean) to tekil_engine;

-- The owner's step after a restore. It also forgets the old server's engines, and the oids of its logins.
create or replace function tekil.after_restore(instance uuid)
    returns table (claimed bigint, kept bigint, processing bigint, unknown bigint)
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query select * from tekil.mark_possibly_sent(instance);
    update tekil.engine_instance i set ended_at = i.heartbeat_at
     where i.ended_at is null
       and i.heartbeat_at < greatest(pg_postmaster_start_time(), clock_timestamp() - interval '1 minute');
    perform tekil.unbind_stale_operators();
end
$$;

-- Treats everything that was open at the restore point as possibly sent. Returns the number of claims, of those among
-- them that could not be accepted, and of open payments.
create or replace function tekil.mark_possibly_sent(instance uuid)
    returns table (claimed bigint, kept bigint, processing bigint, unknown bigint)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment timestamptz := clock_timestamp();
    claim tekil.idempotency_record;
    open_ids uuid[];
begin
    perform tekil.check_restored_clock(moment);
    update tekil.server_state set identity = tekil.server_identity(), restored_at = moment;

    -- 1. Accept what was only claimed, and start what operators had approved.
    open_ids := array(select r.operation_id from tekil.idempotency_record r
                       where r.status in ('Processing', 'Unknown')
                       order by r.merchant_id, r.idempotency_key for no key update);
    claimed := 0;
    kept := 0;
    for claim in
        select r.* from tekil.idempotency_record r
         where r.operation_id = any (open_ids)
           and not exists (select from tekil.operation o where o.operation_id = r.operation_id)
         order by r.created_at, r.operation_id
    loop
        claimed := claimed + 1;
        kept := kept + (not tekil.restore_claim(claim, instance))::int;
    end loop;
    perform tekil.restore_requests(instance);

    -- 2. Hand every open operation to recovery.
    open_ids := array(select r.operation_id from tekil.idempotency_record r
                       where r.status in ('Processing', 'Unknown'));
    moment := clock_timestamp();
    perform tekil.assume_attempts(open_ids, instance, moment);

    -- 3. A hold may have been captured or canceled since. Open pages are asked about anyway.
    update tekil.staged_payment s set inquiry_at = moment, inquiries = 2
      from tekil.payment p, tekil.provider v
     where p.stage = 'Authorized' and s.payment_id = p.operation_id
       and v.provider_id = s.provider_id and v.can_inquiry and v.kind <> 'internal';

    select count(*) filter (where p.status = 'Processing'), count(*) filter (where p.status = 'Unknown')
      into processing, unknown from tekil.payment p where p.operation_id = any (open_ids);
    return next;
end
$$;

-- Refuses a clock that is behind the restored data, because providers' key windows are measured with it.
create or replace function tekil.check_restored_clock(moment timestamptz) returns void
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    newest constant timestamptz := greatest(
        (select max(e.at) from (select x.at from tekil.key_event x order by x.event_id desc limit 1000) e),
        (select max(p.updated_at)
           from (select x.updated_at from tekil.payment x order by x.created_at desc limit 1000) p));
begin
    if newest > moment + interval '1 minute' then
        raise exception 'this computer''s clock says %, and the backup holds events of %: set the clock right first',
            moment, newest using errcode = '22023';
    end if;
end
$$;

-- Gives each operation an attempt without a response, from its creation until now, and makes it due.
create or replace function tekil.assume_attempts(open_ids uuid[], instance uuid, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.stored_attempt (
           operation_id, attempt, state, why, provider_id, lease_epoch, instance_id,
           request_body, started_at, send_before, ended_at)
    select r.operation_id, coalesce(a.last, 0) + 1, 'no_answer', 'restored', r.provider_id, r.lease_epoch, instance,
           coalesce(a.request_body, ''), least(o.id_made_at, r.created_at), moment, moment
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
     where r.operation_id = any (open_ids)
       and exists (select from tekil.operation o where o.operation_id = r.operation_id offset 0);
end
$$;

-- Accepts a claim that was not accepted at the restore point. One that cannot be accepted now may have been executed
-- since. It is parked with a case, and the result is false. Closing the case frees its key.
create or replace function tekil.restore_claim(claim tekil.idempotency_record, instance uuid,
    seen_outcome text default null) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    is_payment constant boolean := claim.kind in ('payment', 'authorization', 'checkout');
    outcome text;
    facts jsonb;
begin
    select a.outcome into outcome
      from tekil.accept_claims(false, array[claim.operation_id], array[claim.lease_epoch], instance) a;
    if (outcome in ('accepted', 'held')) is not true then
        raise exception '%', outcome using errcode = 'P0001'; -- rolls the refusal back
    end if;
    return true;
exception when raise_exception or integrity_constraint_violation then
    update tekil.idempotency_record r
       set lease_epoch = r.lease_epoch + 1, lease_holder = null, locked_until = '9999-12-31 00:00:00+00'
     where r.operation_id = claim.operation_id;

    facts := jsonb_build_object('providerId', claim.provider_id, 'operationReference', claim.operation_id,
        'merchantReference', claim.invoice_id, 'atRiskMinor', claim.amount_minor, 'currency', claim.currency);
    if not is_payment then
        facts := facts || jsonb_strip_nulls(jsonb_build_object(claim.kind || 'Id', claim.operation_id,
            'proof', tekil.outcome_name(claim.kind, seen_outcome), 'code', outcome));
    end if;
    perform tekil.open_subject_cases(array[case when is_payment then 'claim' else claim.kind end || '_in_doubt'],
        array[(select p.operation_id from tekil.payment p where p.operation_id = claim.payment_id)],
        array[claim.operation_id], null, '{restore}', array[facts], instance);
    return false;
end
$$;

-- Operators' open requests may have been executed after the restore point. An approved refund, withdrawal, capture or
-- cancellation is started under its fixed id, so that the provider is asked about that id. Every other request becomes
-- stale, with a mark that warns whoever requests it again. A bulk resolution skips its remaining payments.
create or replace function tekil.restore_requests(instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    request tekil.action_request;
begin
    update tekil.action_item i set state = 'skipped', code = 'stale', detail = 'restored'
      from tekil.action_request r where r.state = 'executing' and i.request_id = r.request_id and i.state = 'waiting';
    for request in
        update tekil.action_request r set facts = r.facts || '{"restored":true}'
         where r.state in ('pending', 'approved')
        returning r.*
    loop
        if request.state = 'approved' and (request.refund_id is not null
           or request.kind in ('capture_payment', 'cancel_payment', 'send_withdrawal')) then
            perform tekil.execute_action(request.request_id, request.lease_epoch, instance);
        else
            perform tekil.move_request(request.request_id, 'stale', 'restore', 'stale');
        end if;
    end loop;
end
$$;

-- What a restore changes. A dump or pg_upgrade has another system identifier, database oid or table oid. Point-in-time
-- recovery and promotion start a new timeline. A disk snapshot changes nothing. A value that the server hides is left
-- out.
create or replace function tekil.server_identity() returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    identity jsonb := jsonb_build_object('table', 'tekil.server_state'::regclass::oid,
        'database', (select d.oid from pg_database d where d.datname = current_database()));
begin
    begin
        identity := identity
            || jsonb_build_object('system', (select s.system_identifier::text from pg_control_system() s));
    exception when insufficient_privilege or feature_not_supported or undefined_function then
        null;
    end;
    begin
        identity := identity || jsonb_build_object('timeline', left(pg_walfile_name(pg_current_wal_lsn()), 8));
    exception when insufficient_privilege or feature_not_supported or undefined_function
                or object_not_in_prerequisite_state then
        null;
    end;
    return identity;
end
$$;
grant execute on function tekil.server_identity() to tekil_engine;

-- Continues every number that is seen outside the database beyond any that a restore has forgotten. A fixed step would
-- repeat numbers when one backup is restored twice, so they follow the clock, at a rate that no installation sustains.
-- Ledger transaction ids are made of the numbers of lines and cases, and an e-mail's Message-ID of its notification's.
create or replace function tekil.skip_lost_numbers() returns void
    language sql
    set search_path = pg_catalog
as $$
    select setval(q.name, case when n.used > n.by_clock then n.used + 1000 * s.per_second else n.by_clock end)
      from (values ('account', 'account_id', 1000), ('merchant', 'merchant_id', 1), ('provider', 'provider_id', 1),
                   ('operator', 'operator_id', 1), ('reconciliation_case', 'case_id', 10),
                   ('settlement_file_all', 'file_id', 1), ('settlement_line_all', 'line_id', 100000),
                   ('notification', 'notification_id', 100)) s (owner, id, per_second)
     cross join lateral (select pg_get_serial_sequence('tekil.' || s.owner, s.id)::regclass as name) q
     cross join lateral (select ((1000 + tekil.database_age(clock_timestamp())) * s.per_second)::bigint as by_clock,
                                pg_sequence_last_value(q.name) as used) n
$$;

-- The seconds from the database's creation to a moment. Every backup has the same start, so unlike a sequence, this
-- never goes back.
create or replace function tekil.database_age(moment timestamptz) returns numeric
    language sql stable
    set search_path = pg_catalog
as $$
    select abs(extract(epoch from moment - min(v.applied_at))) from tekil.schema_version v
$$;
grant execute on function tekil.database_age(timestamptz) to tekil_engine;
