-- Operators retry or discard messages that could not be delivered.

-- Retries or discards messages for console.work_on_messages. Each changed message gets an audit row and a timeline event.
create or replace function tekil.work_on_messages(me tekil.operator, client_action_id uuid, act text, ids text[], reason text)
    returns jsonb
    language plpgsql
    set search_path = pg_catalog
    set jit = off
as $$
declare
    problem constant text := tekil.text_problem(reason, 500, act = 'discard');
    wanted constant int := (select count(distinct x.id) from unnest(ids) x (id));
    message record;
    facts jsonb;
    done int := 0;
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    elsif coalesce(act not in ('retry', 'discard'), true) or wanted not between 1 and 5000 then
        return tekil.answer('change_invalid');
    elsif problem is not null then
        return tekil.answer(problem);
    end if;
    for message in
        select i.id, m.*
          from (select distinct x.id, split_part(x.id, ':', 1) as stage, substr(x.id, strpos(x.id, ':') + 1) as message_id
                  from unnest(ids) x (id)) i
         cross join lateral (select u.stage, u.message_id, u.operation_id, u.sequence, u.type, u.tries
                               from tekil.undelivered_message u
                              where u.stage = i.stage and u.message_id = i.message_id
                                and (u.stage = 'queue' or u.operation_id = tekil.uuid_of(left(i.message_id, 36))) offset 0) m
         order by m.operation_id, m.sequence
    loop
        continue when not (case act
            when 'retry' then tekil.retry_message(message.stage, message.message_id, message.operation_id, message.sequence)
            else tekil.discard_message(message.stage, message.message_id, message.operation_id, message.sequence) end);
        done := done + 1;
        facts := jsonb_strip_nulls(jsonb_build_object('stage', message.stage, 'type', message.type, 'tries', message.tries,
            'reason', nullif(reason, '')));
        perform tekil.write_audit('person', me.login_oid, session_user::text, 'message.' || act, left('message ' || message.id, 200),
            client_action_id, facts);
        perform tekil.tell_key(message.operation_id, facts || jsonb_build_object('act', act || '_message'));
    end loop;
    return tekil.answer(case when done > 0 then 'done' else 'object_state' end,
        jsonb_build_object('done', done, 'skipped', wanted - done));
end
$$;

-- Makes a message due now, and returns whether that changed it. Only a parked message gets a new retry budget.
-- A message that is already due keeps its place in the queue. Retrying a webhook enables its endpoint, if a 410 disabled that.
create or replace function tekil.retry_message(stage text, message_id text, operation_id uuid, sequence int) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    was_disabled boolean := false;
    locked record;
    is_parked boolean;
begin
    if stage = 'webhook' then
        was_disabled := (select tekil.enable_webhook(w.merchant_id) from tekil.webhook_delivery w
                          where w.operation_id = retry_message.operation_id and w.sequence = retry_message.sequence) is true;
    end if;
    locked := tekil.lock_message(stage, message_id, operation_id, sequence);
    is_parked := locked.state = 'parked';
    if (is_parked or locked.next_at > moment) is not true then
        return was_disabled;
    end if;
    case stage
    when 'outbox' then
        update tekil.outbox_message o set state = 'pending', next_at = moment, tries = case when is_parked then 0 else o.tries end
         where o.operation_id = retry_message.operation_id and o.sequence = retry_message.sequence;
    when 'queue' then
        update tekil.queue_message q set state = 'pending', next_at = moment, tries = case when is_parked then 0 else q.tries end
         where q.message_id = retry_message.message_id;
    when 'webhook' then
        update tekil.webhook_delivery w set state = 'pending', next_at = moment, tries = case when is_parked then 0 else w.tries end,
               retry_until = case when not is_parked then w.retry_until end
         where w.operation_id = retry_message.operation_id and w.sequence = retry_message.sequence;
    end case;
    return true;
end
$$;

-- Deletes a message if it is parked, and returns whether it did.
create or replace function tekil.discard_message(stage text, message_id text, operation_id uuid, sequence int) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if (tekil.lock_message(stage, message_id, operation_id, sequence)).state is distinct from 'parked' then
        return false;
    end if;
    case stage
    when 'outbox' then
        delete from tekil.outbox_message o where o.operation_id = discard_message.operation_id and o.sequence = discard_message.sequence;
    when 'queue' then
        delete from tekil.queue_message q where q.message_id = discard_message.message_id;
    when 'webhook' then
        delete from tekil.webhook_delivery w where w.operation_id = discard_message.operation_id and w.sequence = discard_message.sequence;
    end case;
    return true;
end
$$;

-- Locks a message and returns its state. Returns nulls if it is gone or an engine is handling it, so an operator never waits.
create or replace function tekil.lock_message(stage text, message_id text, operation_id uuid, sequence int,
    out state text, out next_at timestamptz)
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    case stage
    when 'outbox' then
        select o.state, o.next_at into state, next_at from tekil.outbox_message o
         where o.operation_id = lock_message.operation_id and o.sequence = lock_message.sequence for update skip locked;
    when 'queue' then
        select q.state, q.next_at into state, next_at from tekil.queue_message q
         where q.message_id = lock_message.message_id for update skip locked;
    when 'webhook' then
        select w.state, w.next_at into state, next_at from tekil.webhook_delivery w
         where w.operation_id = lock_message.operation_id and w.sequence = lock_message.sequence for update skip locked;
    end case;
end
$$;

-- The messages of all three stages. Each branch is a plain table, so a condition on the stage leaves that table's indexes.
-- The id and the type repeat tekil.message_id and tekil.message_type, which operators' logins may not execute.
create or replace view tekil.undelivered_message as
select m.stage, m.message_id, m.operation_id, m.sequence,
       lower(regexp_replace(m.kind, '^(Payment|Refund|Dispute|Withdrawal|Webhook)', '\1.') collate "C") as type,
       m.state, m.tries, m.next_at, m.retry_until, m.last_error, m.created_at, m.body
  from (select 'outbox' as stage, (o.operation_id::text || '_' || o.sequence::text || '_' || o.kind
                   || case when starts_with(o.kind, 'Refund')
                      then coalesce('_' || substring(substr(o.body, 1, 200) from '"refundId":"([0-9a-f-]{36})"'), '') else '' end)
               collate "C" as message_id,
               o.operation_id, o.sequence, o.kind collate "C" as kind, o.state, o.tries, o.next_at,
               null::timestamptz as retry_until, o.last_error, o.created_at, o.body
          from tekil.outbox_message o
        union all
        select 'queue', q.message_id, q.operation_id, null::int, substring(q.message_id from '_((?:Payment|Refund)[A-Za-z]{1,20})$'),
               q.state, q.tries, q.next_at, null::timestamptz, q.last_error, q.created_at, q.body
          from tekil.queue_message q
        union all
        select 'webhook', (w.operation_id::text || '_' || w.sequence::text || '_' || w.kind
                   || case when starts_with(w.kind, 'Refund')
                      then coalesce('_' || substring(substr(w.body, 1, 200) from '"refundId":"([0-9a-f-]{36})"'), '') else '' end)
               collate "C", w.operation_id, w.sequence,
               w.kind collate "C", w.state, w.tries, w.next_at, w.retry_until, w.last_error, w.created_at, w.body
          from tekil.webhook_delivery w) m
 where m.state <> 'sent';
