-- Step 3 of every operation: the record of each request to a provider.

-- Commits, before its first byte, each request to a provider that is about to be sent, under the lease.
-- remaining_us counts from now to send_before: the lease's end, the key window's or the send deadline's, less a margin.
-- A row that does not come back has lost its lease or has ended; refusal says why one may not be sent any more.
-- Outgoing money that tekil.send_obstacles stops is refused as if its deadline had passed, and the engine then finishes it as expired.
-- Outgoing money that waits for an event (tekil.awaits_event) is refused as event_waiting, and the engine tries again.
-- provider_versions are those of the settings that the engine would send with; an outdated one is refused as provider_changed.
-- references_ are the provider's ids of prepared charges, which are committed here, before the charge is confirmed.
-- Asked again after a lost answer, it tells the attempt that is already open under the same lease. That attempt may not be on
-- a synchronous standby yet, but the record's lock is a write, so this commit waits for it.
create or replace function tekil.open_attempts(operation_ids uuid[], lease_epochs bigint[], request_bodies text[],
    instance uuid, lease interval, margin interval, provider_versions int[] default null, references_ text[] default null)
    returns table (operation_id uuid, attempt int, send_before text, remaining_us bigint, refusal text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.attempt_row[];
    moment timestamptz;
    soonest timestamptz;
    outgoing uuid[];
    waiting uuid[];
    stopped uuid[];
begin
    select array_agg(row (l.operation_id, l.lease_epoch, l.request_body, l.invoice_id,
               l.locked_until, l.provider_version, l.reference)::tekil.attempt_row), min(l.locked_until),
           array_agg(l.operation_id) filter (where l.kind in ('refund', 'withdrawal'))
      into held, soonest, outgoing
      from (select r.operation_id, r.kind, i.lease_epoch, i.request_body, r.invoice_id, r.locked_until,
                   i.provider_version, i.reference
              from unnest(operation_ids, lease_epochs, request_bodies, provider_versions, references_)
                   as i (operation_id, lease_epoch, request_body, provider_version, reference)
              join tekil.idempotency_record r on r.operation_id = i.operation_id and r.lease_epoch = i.lease_epoch
             where r.completed_at is null
             order by r.merchant_id, r.idempotency_key for no key update of r) l;
    if outgoing is not null then
        -- In this order, so that an event that is applied in between is seen by the second statement.
        waiting := array(select o.id from unnest(outgoing) o (id) where tekil.awaits_event(o.id));
        stopped := array(select o.operation_id from tekil.send_obstacles(outgoing) o);
    end if;
    moment := clock_timestamp();

    if soonest < moment + lease * 0.5 then
        update tekil.idempotency_record r set locked_until = moment + lease
          from unnest(held) h where r.operation_id = h.operation_id and h.locked_until < moment + lease * 0.5;
    end if;

    if cardinality(array_remove(references_, null)) > 0 then
        perform tekil.keep_prepared(held);
    end if;

    return query
    with input as (
        select h.operation_id, h.lease_epoch, o.provider_id,
               nullif(h.request_body, tekil.charge_json(h.operation_id, h.invoice_id, o.amount_minor, o.currency, u.exponent)) as request_body,
               least(case when h.locked_until < moment + lease * 0.5 then moment + lease else h.locked_until end,
                     case when v.can_idempotent and a.first_at is not null then a.first_at + v.key_window end,
                     case when a.is_earlier or h.provider_version <> v.version
                               or a.first_at is null and h.operation_id = any (stopped || waiting) then moment end,
                     o.created_at + v.send_deadline) - margin as send_before,
               coalesce(a.last, 0) + 1 as attempt, a.any_open is true as already, v.version,
               h.provider_version <> v.version as is_outdated,
               a.first_at is null and h.operation_id = any (waiting) and h.operation_id <> all (stopped) as is_waiting
          from unnest(held) h
          cross join lateral (select x.provider_id, x.amount_minor, x.currency, x.created_at from tekil.operation x
                               where x.operation_id = h.operation_id limit 1) o
          join tekil.provider v on v.provider_id = o.provider_id
          join tekil.currency u on u.code = o.currency
          cross join lateral (select max(x.attempt) as last,
                                     min(x.started_at) filter (where x.state <> 'not_sent') as first_at,
                                     bool_or(x.state = 'open') as any_open,
                                     bool_or(x.state <> 'not_sent'
                                             and tekil.of_earlier_account(x.provider_version, x.started_at, v.account_version, v.switched_until)) as is_earlier
                                from tekil.provider_attempt x where x.operation_id = h.operation_id) a),
    opened as (
        insert into tekil.stored_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, request_body,
            send_before, state, started_at, provider_version, start_event)
        select i.operation_id, i.attempt, i.provider_id, i.lease_epoch, instance, i.request_body, i.send_before, 'open', moment,
               i.version, nextval('tekil.key_event_event_id_seq')
          from input i where i.send_before > moment and not i.already)
    select i.operation_id, x.attempt, tekil.utc_text(x.send_before),
           (extract(epoch from x.send_before - clock_timestamp()) * 1000000)::bigint,
           case when x.attempt is not null then null when i.is_outdated then 'provider_changed'
                when i.is_waiting then 'event_waiting' else 'send_deadline' end
      from input i
      left join lateral (
           select i.attempt, i.send_before where i.send_before > moment and not i.already
           union all
           select a.attempt, a.send_before from tekil.provider_attempt a
            where i.already and a.operation_id = i.operation_id and a.state = 'open'
              and a.lease_epoch = i.lease_epoch and a.instance_id = instance) x on true
     where x.attempt is not null or not i.already;
end
$$;
grant execute on function tekil.open_attempts(uuid[], bigint[], text[], uuid, interval, interval, int[], text[]) to tekil_engine;

-- Stores the provider's ids of prepared charges. The caller holds the records.
create or replace function tekil.keep_prepared(held tekil.attempt_row[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform from tekil.payment p where p.operation_id = any (array(select h.operation_id from unnest(held) h where h.reference is not null))
      order by p.operation_id for no key update;
    with kept as (
        update tekil.payment p set provider_reference = h.reference
          from unnest(held) h, tekil.provider v
         where p.operation_id = h.operation_id and h.reference is distinct from p.provider_reference and h.reference is not null
           and v.provider_id = p.provider_id and v.version = h.provider_version
        returning p.provider_id, p.provider_reference, p.operation_id),
    steps as (update tekil.payment_step s set provider_reference = k.provider_reference from kept k where s.operation_id = k.operation_id)
    insert into tekil.prepared_charge (provider_id, reference, operation_id) select * from kept on conflict do nothing;
end
$$;
grant execute on function tekil.keep_prepared(tekil.attempt_row[]) to tekil_engine;

-- Stores the responses with their attempts. Returns the ordinary ones, where the sender reports a capture or a decline: their
-- event is derived from the attempt.
create or replace function tekil.close_attempts(reported tekil.finish_row[], answers text[], instance uuid, moment timestamptz)
    returns uuid[]
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    ordinary uuid[];
begin
    with closed as (
        update tekil.stored_attempt a
           set state = case when o.outcome in ('not_sent', 'expired') then 'not_sent'
                            when o.http_status is null then 'no_answer' else 'answered' end,
               http_status = o.http_status, why = o.code, ended_at = moment,
               -- The engine masks a charge's token. It does not know the one that another kind's response may repeat.
               answer_body = left(case o.kind when 'payment' then answers[o.arrival] else tekil.mask_payment_method(answers[o.arrival]) end, 65536),
               end_event = case when o.outcome in ('captured', 'declined') and o.was is not null and not o.asked
                                     and o.http_status is not null and o.reference is not null and a.instance_id = instance
                                then nextval('tekil.key_event_event_id_seq') end
          from unnest(reported) o
         where a.operation_id = o.operation_id and a.attempt = o.attempt
           and (a.state = 'open' or a.state = 'no_answer' and o.http_status is not null and (o.outcome <> 'not_sent' or a.why = 'sender_lost'))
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
           -- An event may have ended a payment's first step while its sender was lost, and then nobody closes the attempt.
           and (select s.completed_at from tekil.payment_step s where s.operation_id = id) is null
           and (a.state = 'open'
                or not_executed and a.send_before > clock_timestamp() and a.end_event is null
                   and not exists (select from tekil.payment p join tekil.key_event k using (merchant_id, idempotency_key)
                                    where p.operation_id = id and k.kind in ('answer', 'no_answer', 'not_sent')
                                      and k.instance_id = a.instance_id and (k.facts ->> 'attempt')::int = a.attempt)))
$$;
grant execute on function tekil.may_be_under_way to tekil_engine;

-- Whether an attempt went, or may have gone, to an earlier account at its provider. The current account knows nothing of it.
create or replace function tekil.of_earlier_account(provider_version int, started_at timestamptz, account_version int,
    switched_until timestamptz) returns boolean
    language sql immutable parallel safe
    return coalesce(provider_version < account_version, started_at < switched_until, false);
grant execute on function tekil.of_earlier_account(int, timestamptz, int, timestamptz) to tekil_engine;

-- The attempts with their request bodies, whether those are stored or derived.
create or replace view tekil.attempt_request as
select a.operation_id, a.attempt, a.state, a.started_at, a.send_before, a.provider_version,
       coalesce(a.request_body, (select t.charge from tekil.payment_text t where t.operation_id = a.operation_id)) as request_body,
       a.why
  from tekil.provider_attempt a;
grant select on tekil.attempt_request to tekil_engine;

-- An operation that is about to be sent, as tekil.open_attempts carries it from its lock to its attempt.
create type tekil.attempt_row as (
    operation_id uuid, lease_epoch bigint, request_body text, invoice_id text, locked_until timestamptz,
    provider_version int, reference text);
