-- Step 3 of every operation: record each request to the provider before it is sent.
--
-- An attempt is committed before its first byte leaves. So after any crash the rows say which of two cases holds:
--   no attempt, or only not_sent ones   the provider has nothing, and the operation can be sent or failed
--   any other attempt                   the provider may have executed it, and only evidence can end it
--
-- A new payment's first attempt usually commits with its accept. A crash right after that counts as the second case.
--
-- Each attempt has a deadline, send_before, after which its sender must not write. It is never later than the end of
-- the lease, so an engine that was paused cannot send once another may have taken over. The provider gets it too.
--
-- No transaction is open during the call. When the response comes, or the timeout ends the wait, the engine classifies
-- it (Proof in core/providers/provider.h) and passes it to finish.sql, which closes the attempt.
--
-- Locks: records in key order, and then the payments of prepared charges.

-- Opens an attempt for each operation whose lease the caller holds. One that has lost its lease or has ended is not
-- returned. remaining_us counts from now to send_before. A refusal says why nothing may be sent:
--   send_deadline      it is too late, or tekil.send_obstacles stops it; the engine finishes it as expired
--   provider_changed   provider_versions names outdated settings; the engine reads them again
--   event_waiting      a stored event may stop it; the engine tries again
-- Stripe first creates a charge and then confirms it. The ids of such prepared charges (references_) are stored here.
-- Repeated after a COMMIT without a reply, it returns the attempt that is already open under this lease. That attempt
-- may not have reached a synchronous standby yet, but the record's lock is a write, so this commit waits for it.
create or replace function tekil.open_attempts(operation_ids uuid[], lease_epochs bigint[], request_bodies text[],
    instance uuid, lease interval, margin interval, provider_versions int[] default null,
    references_ text[] default null)
    returns table (operation_id uuid, attempt int, send_before text, remaining_us bigint, refusal text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.attempt_row[];
    first_lease_end timestamptz;
    outgoing uuid[];
    waiting uuid[];
    stopped uuid[];
    moment timestamptz;
begin
    -- 1. Lock the records that are still open under these lease epochs.
    select array_agg(tekil.attempt_row(
               operation_id => l.operation_id, lease_epoch => l.lease_epoch, request_body => l.request_body,
               locked_until => l.locked_until, provider_version => l.provider_version, reference => l.reference)),
           min(l.locked_until), array_agg(l.operation_id) filter (where l.kind in ('refund', 'withdrawal'))
      into held, first_lease_end, outgoing
      from (select i.*, r.kind, r.locked_until
              from unnest(operation_ids, lease_epochs, request_bodies, provider_versions, references_)
                   as i (operation_id, lease_epoch, request_body, provider_version, reference)
              join tekil.idempotency_record r on r.operation_id = i.operation_id and r.lease_epoch = i.lease_epoch
             where r.completed_at is null
             order by r.merchant_id, r.idempotency_key for no key update of r) l;

    -- 2. Check outgoing money once more. In this order, so that the second statement sees an event that is applied
    -- between the two.
    if outgoing is not null then
        waiting := array(select o.id from unnest(outgoing) o (id) where tekil.awaits_event(o.id));
        stopped := array(select o.operation_id from tekil.send_obstacles(outgoing) o);
    end if;

    -- 3. Renew the leases that are more than half used.
    moment := clock_timestamp();
    if first_lease_end < moment + lease * 0.5 then
        update tekil.idempotency_record r set locked_until = moment + lease
          from unnest(held) h where r.operation_id = h.operation_id and h.locked_until < moment + lease * 0.5;
    end if;

    -- 4. Store the ids of prepared charges, and the attempts.
    if cardinality(array_remove(references_, null)) > 0 then
        perform tekil.keep_prepared(held);
    end if;
    return query select * from tekil.write_attempts(held, waiting, stopped, instance, moment, lease, margin);
end
$$;
grant execute on function tekil.open_attempts(uuid[], bigint[], text[], uuid, interval, interval, int[], text[])
    to tekil_engine;

-- Gives each locked operation its send deadline, and writes an attempt if that has not passed and none is open.
create or replace function tekil.write_attempts(held tekil.attempt_row[], waiting uuid[], stopped uuid[], instance uuid,
    moment timestamptz, lease interval, margin interval)
    returns table (operation_id uuid, attempt int, send_before text, remaining_us bigint, refusal text)
    language plpgsql
as $$
#variable_conflict use_column
begin
    return query
    with planned as (
        select h.operation_id, h.lease_epoch, o.provider_id, v.version,
               coalesce(a.last_attempt, 0) + 1 as attempt, a.is_open is true as is_open,
               -- A body that can be derived from the payment is not stored.
               nullif(h.request_body, (select t.charge from tekil.payment_text t where t.operation_id = h.operation_id))
                   as request_body,
               least(-- The end of the lease.
                     case when h.locked_until < moment + lease * 0.5 then moment + lease else h.locked_until end,
                     -- A repeat must arrive while the provider still knows its key.
                     case when v.can_idempotent then a.first_sent_at + v.key_window end,
                     -- Nothing is sent long after it was requested.
                     o.created_at + v.send_deadline,
                     -- Nothing is sent to another account, with outdated settings, or against an obstacle.
                     case when a.went_to_earlier_account or h.provider_version <> v.version
                            or a.first_sent_at is null and h.operation_id = any (stopped || waiting) then moment end
               ) - margin as send_before,
               case when h.provider_version <> v.version then 'provider_changed'
                    when a.first_sent_at is null and h.operation_id = any (waiting)
                     and h.operation_id <> all (stopped) then 'event_waiting'
                    else 'send_deadline' end as refusal
          from unnest(held) h
         cross join lateral (select x.provider_id, x.created_at from tekil.operation x
                              where x.operation_id = h.operation_id limit 1) o
          join tekil.provider v on v.provider_id = o.provider_id
         cross join lateral (
               select max(x.attempt) as last_attempt, bool_or(x.state = 'open') as is_open,
                      min(x.started_at) filter (where x.state <> 'not_sent') as first_sent_at,
                      bool_or(x.state <> 'not_sent' and tekil.of_earlier_account(
                          x.provider_version, x.started_at, v.account_version, v.switched_until))
                          as went_to_earlier_account
                 from tekil.provider_attempt x where x.operation_id = h.operation_id) a),
    opened as (
        insert into tekil.stored_attempt (
               operation_id, attempt, state, provider_id, provider_version, lease_epoch, instance_id,
               request_body, send_before, started_at, start_event)
        select p.operation_id, p.attempt, 'open', p.provider_id, p.version, p.lease_epoch, instance,
               p.request_body, p.send_before, moment, nextval('tekil.key_event_event_id_seq')
          from planned p where p.send_before > moment and not p.is_open)
    select p.operation_id, own.attempt, tekil.utc_text(own.send_before),
           (extract(epoch from own.send_before - clock_timestamp()) * 1000000)::bigint,
           case when own.attempt is null then p.refusal end
      from planned p
      left join lateral (
           select p.attempt, p.send_before where p.send_before > moment and not p.is_open
           union all
           select a.attempt, a.send_before from tekil.provider_attempt a
            where p.is_open and a.operation_id = p.operation_id and a.state = 'open'
              and a.lease_epoch = p.lease_epoch and a.instance_id = instance) own on true
     where own.attempt is not null or not p.is_open;
end
$$;
grant execute on function tekil.write_attempts to tekil_engine;

-- Stores the provider's ids of prepared charges. The caller holds the records.
create or replace function tekil.keep_prepared(held tekil.attempt_row[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform from tekil.payment p
      where p.operation_id = any (array(select h.operation_id from unnest(held) h where h.reference is not null))
      order by p.operation_id for no key update;
    with kept as (
        update tekil.payment p set provider_reference = h.reference
          from unnest(held) h, tekil.provider v
         where p.operation_id = h.operation_id
           and h.reference is not null and h.reference is distinct from p.provider_reference
           and v.provider_id = p.provider_id and v.version = h.provider_version
        returning p.provider_id, p.provider_reference, p.operation_id),
    steps as (
        update tekil.payment_step s set provider_reference = k.provider_reference
          from kept k where s.operation_id = k.operation_id)
    insert into tekil.prepared_charge (provider_id, reference, operation_id)
    select k.provider_id, k.provider_reference, k.operation_id from kept k
        on conflict do nothing;
end
$$;
grant execute on function tekil.keep_prepared(tekil.attempt_row[]) to tekil_engine;

-- Closes attempts with their responses. One that was closed without a response can still get a late one.
-- Returns the ordinary ones, where the sender itself reports a capture or a decline. Their event in the key's history
-- is derived from the attempt.
create or replace function tekil.close_attempts(reported tekil.finish_row[], answers text[], instance uuid,
    moment timestamptz) returns uuid[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    ordinary uuid[];
begin
    with closed as (
        update tekil.stored_attempt a
           set state = case when o.outcome in ('not_sent', 'expired') then 'not_sent'
                            when o.http_status is null then 'no_answer'
                            else 'answered' end,
               http_status = o.http_status, why = o.code, ended_at = moment,
               -- The engine masks a charge's token. It does not know the one that another kind's response may repeat.
               answer_body = left(case o.kind when 'payment' then answers[o.arrival]
                                              else tekil.mask_payment_method(answers[o.arrival]) end, 65536),
               end_event = case when o.outcome in ('captured', 'declined') and o.was is not null and not o.asked
                                 and o.http_status is not null and o.reference is not null and a.instance_id = instance
                                then nextval('tekil.key_event_event_id_seq') end
          from unnest(reported) o
         where a.operation_id = o.operation_id and a.attempt = o.attempt
           and (a.state = 'open'
                or a.state = 'no_answer' and o.http_status is not null
                   and (o.outcome <> 'not_sent' or a.why = 'sender_lost'))
        returning a.operation_id, a.end_event)
    select coalesce(array_agg(c.operation_id), '{}') into ordinary from closed c where c.end_event is not null;
    return ordinary;
end
$$;
grant execute on function tekil.close_attempts to tekil_engine;

-- Whether a request may still reach the provider: an attempt is open, or, before a resolution as not executed, its
-- send_before has not passed. A charge is exempt from that wait once its own sender has closed the attempt.
create or replace function tekil.may_be_under_way(id uuid, not_executed boolean) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (
        select from tekil.provider_attempt a
         where a.operation_id = id
           -- An event may have ended a payment's first step while its sender was lost. Nobody closes that attempt.
           and (select s.completed_at from tekil.payment_step s where s.operation_id = id) is null
           and (a.state = 'open'
                or not_executed and a.send_before > clock_timestamp() and a.end_event is null
                   and not exists (
                       select from tekil.payment p join tekil.key_event k using (merchant_id, idempotency_key)
                        where p.operation_id = id and k.kind in ('answer', 'no_answer', 'not_sent')
                          and k.instance_id = a.instance_id and (k.facts ->> 'attempt')::int = a.attempt)))
$$;
grant execute on function tekil.may_be_under_way to tekil_engine;

-- Whether an attempt went, or may have gone, to an earlier account at its provider. The current one never saw it.
create or replace function tekil.of_earlier_account(provider_version int, started_at timestamptz, account_version int,
    switched_until timestamptz) returns boolean
    language sql immutable parallel safe
    return coalesce(provider_version < account_version, started_at < switched_until, false);
grant execute on function tekil.of_earlier_account(int, timestamptz, int, timestamptz) to tekil_engine;

-- The engine's name for the adapter that builds a provider's requests. See Adapter::name().
create or replace function tekil.adapter_name(kind text, protocol smallint) returns text
    language sql immutable parallel safe
    return case protocol when 1 then kind else kind || protocol::text end;
grant execute on function tekil.adapter_name to tekil_engine;

-- The attempts with their request bodies, whether those are stored or derived.
create or replace view tekil.attempt_request as
select a.operation_id, a.attempt, a.state, a.started_at, a.send_before, a.provider_version,
       coalesce(a.request_body, (select t.charge from tekil.payment_text t where t.operation_id = a.operation_id))
           as request_body,
       a.why
  from tekil.provider_attempt a;
grant select on tekil.attempt_request to tekil_engine;

-- An operation that is about to be sent, as tekil.open_attempts carries it from its lock to its attempt.
create type tekil.attempt_row as (
    operation_id uuid, lease_epoch bigint, request_body text, invoice_id text, locked_until timestamptz,
    provider_version int, reference text);
