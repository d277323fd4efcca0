-- A failover to an asynchronous standby can lose commits that a running engine remembers.
--
-- The engine then writes those operations again, under their own ids and with their attempts, before a merchant's retry
-- can start them anew. Refunds and withdrawals pause meanwhile, because a retry of a forgotten one would pay again.
-- restore.sql handles what no engine remembers.
--
-- Locks: records, and then as in the accept and the finish.

-- Accepts the claims that an engine remembers, in their original order and with their original age.
-- A remembered failure is booked at once, because a later payment may need its invoice or its funds.
create or replace function tekil.rewrite_claims(ids uuid[], ages_ms bigint[], outcomes text[], references_ text[],
    codes text[], instance uuid) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    claim tekil.idempotency_record;
begin
    for i in 1 .. cardinality(ids) loop
        select * into claim from tekil.idempotency_record r
         where r.operation_id = ids[i] and r.completed_at is null for no key update;
        continue when not found;

        if not exists (select from tekil.operation o where o.operation_id = ids[i]) then
            update tekil.idempotency_record r
               set created_at = least(r.created_at, clock_timestamp() - ages_ms[i] * interval '1 ms')
             where r.operation_id = ids[i];
            -- A collection account that was lost too has been opened again under a new number.
            if claim.kind = 'refund' and claim.idempotency_key <> tekil.internal_key(claim.operation_id) then
                update tekil.idempotency_record r
                   set account_id = coalesce((select p.collection_account_id from tekil.payment p
                                               where p.operation_id = r.payment_id), r.account_id)
                 where r.operation_id = ids[i]
                returning r.account_id into claim.account_id;
            end if;
            continue when not tekil.restore_claim(claim, instance, outcomes[i]);
        end if;

        if outcomes[i] in ('declined', 'refused', 'lapsed', 'returned') then
            perform tekil.finish_operations(
                operation_ids => ids[i:i], lease_epochs => array[claim.lease_epoch], outcomes => outcomes[i:i],
                references_ => references_[i:i], codes => codes[i:i], instance => instance, asked => '{false}',
                attempts => '{null}', http_statuses => '{null}', answers => '{null}');
        end if;
    end loop;
end
$$;
grant execute on function tekil.rewrite_claims(uuid[], bigint[], text[], text[], text[], uuid) to tekil_engine;

-- Gives the operations that an engine had sent an attempt again, so that nobody takes them for unsent. Those have a
-- request body. Returns the open operations with a new lease for that engine, except those that it still has in_hand.
create or replace function tekil.restore_sent(operation_ids uuid[], request_bodies text[], in_hand boolean[],
    instance uuid, lease interval)
    returns table (operation_id uuid, lease_epoch bigint, attempt int, status text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held uuid[];
    moment timestamptz;
begin
    select coalesce(array_agg(l.operation_id), '{}') into held
      from (select r.operation_id from tekil.idempotency_record r
             where r.operation_id = any (operation_ids) and r.status in ('Processing', 'Unknown')
               and exists (select from tekil.operation o where o.operation_id = r.operation_id offset 0)
             order by r.merchant_id, r.idempotency_key for no key update) l;
    moment := clock_timestamp();

    insert into tekil.stored_attempt (
           operation_id, state, why, provider_id, lease_epoch, instance_id,
           request_body, started_at, send_before, ended_at,
           attempt)
    select r.operation_id, 'no_answer', 'commits_lost', r.provider_id, r.lease_epoch, instance,
           i.request_body, r.created_at, moment, moment,
           (select coalesce(max(a.attempt), 0) + 1 from tekil.provider_attempt a where a.operation_id = r.operation_id)
      from unnest(operation_ids, request_bodies) as i (operation_id, request_body)
      join tekil.idempotency_record r on r.operation_id = i.operation_id
     where i.operation_id = any (held) and i.request_body is not null
       and not exists (select from tekil.provider_attempt a
                        where a.operation_id = i.operation_id and a.state <> 'not_sent')
        on conflict do nothing;

    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, at)
    select r.merchant_id, r.idempotency_key, r.operation_id, 'restored', instance, moment
      from tekil.idempotency_record r where r.operation_id = any (held);

    return query
    update tekil.idempotency_record r
       set lease_epoch = r.lease_epoch + 1, lease_holder = instance, locked_until = moment + lease
      from unnest(operation_ids, in_hand) as i (operation_id, in_hand)
     where r.operation_id = any (held) and i.operation_id = r.operation_id and not i.in_hand
    returning r.operation_id, r.lease_epoch,
              (select coalesce(max(a.attempt), 0) from tekil.provider_attempt a where a.operation_id = r.operation_id),
              r.status;
end
$$;
grant execute on function tekil.restore_sent(uuid[], text[], boolean[], uuid, interval) to tekil_engine;

-- Pauses merchants' withdrawals and refunds until the awaited engines have confirmed that nothing was lost, or an
-- administrator resumes them. A second pause always needs the administrator.
create or replace function tekil.pause_outgoing(awaited uuid[]) returns void
    language sql
    set search_path = pg_catalog
as $$
    insert into tekil.outgoing_pause (awaited_engines, last_account, last_merchant)
    values (awaited, pg_sequence_last_value('tekil.account_account_id_seq'),
            pg_sequence_last_value('tekil.merchant_merchant_id_seq'))
    on conflict (only_row) do update set awaited_engines = null;
    select tekil.skip_lost_numbers();
$$;

-- An engine ran through a failover and found all its commits. The pause ends when every engine has said so. One engine
-- is enough if this server was the old primary's only standby, and synchronous. Of several standbys, nothing shows
-- which one was.
create or replace function tekil.confirm_commits(instance uuid, was_synchronous boolean) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    pause tekil.outgoing_pause;
begin
    update tekil.outgoing_pause p set awaited_engines = array_remove(p.awaited_engines, instance)
     where instance = any (p.awaited_engines) returning p.* into pause;
    if found and (cardinality(pause.awaited_engines) = 0
                  or was_synchronous and pg_last_wal_receive_lsn() is not null) then
        delete from tekil.outgoing_pause;
        -- Numbers stay short, unless a long one is in use already. The margin is for operators' last changes, which no
        -- engine saw.
        perform setval('tekil.account_account_id_seq', pause.last_account + 100)
          where (select max(a.account_id) from tekil.account a) <= pause.last_account;
        perform setval('tekil.merchant_merchant_id_seq', pause.last_merchant + 10)
          where (select max(m.merchant_id) from tekil.merchant m) <= pause.last_merchant;
        perform tekil.write_audit('engine', null, 'engine ' || instance, 'server.failover_confirmed', 'server', null,
            jsonb_build_object('synchronous', was_synchronous));
    end if;
end
$$;
grant execute on function tekil.confirm_commits(uuid, boolean) to tekil_engine;

-- Ends that pause. The caller has checked the right to do so, and writes the audit row.
-- Outcomes: done | no_change | text_missing | text_invalid.
create or replace function tekil.resume_outgoing(reason text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    problem constant text := tekil.text_problem(reason, 2000, true);
begin
    if problem is not null then
        return problem;
    end if;
    delete from tekil.outgoing_pause;
    return case when found then 'done' else 'no_change' end;
end
$$;
