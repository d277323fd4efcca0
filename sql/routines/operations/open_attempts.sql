-- needs: holds/awaits_event holds/send_obstacle payments/utc_text operations/attempt_row operations/of_earlier_account operations/keep_prepared payments/charge_json operations/operation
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
revoke all on function tekil.open_attempts(uuid[], bigint[], text[], uuid, interval, interval, int[], text[]) from public;
grant execute on function tekil.open_attempts(uuid[], bigint[], text[], uuid, interval, interval, int[], text[]) to tekil_engine;
