-- Leases: how an operation outlives the engine that began it.
--
-- An open operation's record names the engine that holds it, until when, and an epoch. The holder renews its lease
-- while it works. If it crashes, the lease expires (after 30 s by default), and any engine takes the operation over.
-- An Unknown operation has no holder, and is taken in the same way when its next inquiry is due.
--
-- A takeover raises the epoch. The accept, the attempts and the finish each check it under the record's lock, so an
-- engine that was only slow or paused can send nothing afterwards. It can still report a definite result that it got
-- from the provider. All times are the database's.
--
-- The new holder gets what the rows know, and core/payments/recovery/recovery_rules.h decides its next step. Without an
-- attempt, it accepts or sends as the first engine would have. With one, the provider may have the request, so the
-- operation first becomes Unknown, as after a timeout.

-- name: take_over
-- Takes the operations that are due, Processing ones first, each with its stored request and a summary of its attempts.
-- Each provider has its own limit (places), so that a silent one starves no other. An operation that this engine still
-- works on (in_hand) is left to it, even if its lease could not be renewed in time.
-- parameters: instance lease default_places in_hand provider_ids places
with room as (
    select v.provider_id, coalesce(h.places, :default_places::bigint) as places
      from tekil.provider v
      left join unnest(:provider_ids::bigint[], :places::bigint[]) as h (provider_id, places)
        on h.provider_id = v.provider_id),
processing as (
    select x.* from room cross join lateral (
        select r.operation_id, r.merchant_id, r.idempotency_key, r.lease_holder, r.provider_id
          from tekil.idempotency_record r
         where r.provider_id = room.provider_id and r.status = 'Processing' and r.locked_until < clock_timestamp()
           and r.operation_id <> all (:in_hand::uuid[])
         order by r.locked_until limit room.places for no key update skip locked) x),
unknown as (
    select x.* from room cross join lateral (
        select r.operation_id, r.merchant_id, r.idempotency_key, r.lease_holder, r.provider_id
          from tekil.idempotency_record r
         where r.provider_id = room.provider_id and r.status = 'Unknown' and r.locked_until < clock_timestamp()
           and r.operation_id <> all (:in_hand::uuid[])
         order by r.locked_until
         limit greatest(room.places - (select count(*) from processing p where p.provider_id = room.provider_id), 0)
           for no key update skip locked) x),
due as (select * from processing union all select * from unknown),
taken as (
    update tekil.idempotency_record r
       set lease_epoch = r.lease_epoch + 1, lease_holder = :instance,
           locked_until = clock_timestamp() + :lease::interval
      from due d
     where (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
    returning r.*, d.lease_holder as holder_before),
events as (
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
    select t.merchant_id, t.idempotency_key, t.operation_id, 'takeover', :instance,
           jsonb_build_object('from', t.holder_before)
      from taken t where t.holder_before is not null)
select t.operation_id, t.lease_epoch, t.status, t.merchant_id, t.idempotency_key, t.provider_id, t.invoice_id,
       t.invoice_is_number, t.amount_minor, t.currency,
       o.kind is not null as is_accepted,
       -- Some providers' pages can simply be created again, because nobody has the address of the first.
       v.can_idempotent or t.kind = 'checkout' and a.is_restored is not true
           and (select k.repeats_pages from tekil.provider_kind k where k.kind = v.kind) as can_idempotent,
       v.can_inquiry, a.open_attempt, a.request_body, coalesce(a.sent, 0) as sent,
       -- A repeat is safe only while the provider still knows the key. One that reported the charge, and now cannot
       -- find it, may have lost the key too.
       coalesce(least(a.first_sent_at + v.key_window, o.created_at + v.send_deadline) < clock_timestamp(), false)
           or a.went_to_earlier_account is true
           or v.can_inquiry and exists (select from tekil.provider_report e where e.operation_id = t.operation_id)
           as may_not_be_sent,
       -- No attempt can still arrive, so a "not found" that is asked for from now on counts.
       coalesce(a.last_deadline + make_interval(secs => v.timeout_ms / 1000.0) + v.inquiry_grace < clock_timestamp(),
                true) as is_grace_over,
       v.version, t.payment_method, t.buyer, o.provider_reference, t.kind, t.payment_id, o.payment_reference,
       t.account_id, t.payment_type, t.description, v.name, t.checkout,
       -- Nobody has held it, and it is younger than this engine and the server, so no restore can have lost an attempt.
       (t.kind <> 'payment' and t.lease_epoch = 2 and t.holder_before is null
        and o.id_made_at > greatest(pg_catalog.pg_postmaster_start_time(),
                                    (select i.started_at from tekil.engine_instance i where i.instance_id = :instance)))
           is true as is_new,
       t.destination, a.spent_keys, t.customer_id, t.credit_account_id, t.metadata,
       (select m.name from tekil.merchant m where m.merchant_id = t.merchant_id) as merchant
  from taken t
  join tekil.provider v on v.provider_id = t.provider_id
  left join lateral (select * from tekil.operation x where x.operation_id = t.operation_id limit 1) o on true
  left join lateral (
       select max(x.attempt) filter (where x.state = 'open') as open_attempt, min(x.request_body) as request_body,
              count(*) filter (where x.state <> 'not_sent') as sent,
              min(x.started_at) filter (where x.state <> 'not_sent') as first_sent_at,
              max(x.send_before) as last_deadline, bool_or(x.why = 'restored') as is_restored,
              count(*) filter (where x.why = 'replayed_error') as spent_keys,
              bool_or(x.state <> 'not_sent' and tekil.of_earlier_account(
                  x.provider_version, x.started_at, v.account_version, v.switched_until)) as went_to_earlier_account
         from tekil.attempt_request x where x.operation_id = t.operation_id) a on true

-- name: renew
-- Renews the leases of operations that this engine still works on. One that is not returned is no longer its own.
-- A locked record is left for the next time, so that it delays no other.
-- parameters: ids epochs lease
with own as (
    select r.operation_id, r.lease_epoch
      from unnest(:ids::uuid[], :epochs::bigint[]) as i (operation_id, lease_epoch)
      join tekil.idempotency_record r on r.operation_id = i.operation_id and r.lease_epoch = i.lease_epoch
     where r.completed_at is null),
held as (
    select r.operation_id, r.merchant_id, r.idempotency_key
      from own join tekil.idempotency_record r using (operation_id, lease_epoch)
       for no key update of r skip locked),
renewed as (
    update tekil.idempotency_record r set locked_until = clock_timestamp() + :lease::interval
      from held h
     where (r.operation_id, r.merchant_id, r.idempotency_key) = (h.operation_id, h.merchant_id, h.idempotency_key)
    returning r.operation_id)
select o.operation_id, o.operation_id in (select operation_id from renewed) as is_renewed from own o

-- name: release
-- Releases a stopping engine's leases, so that no other engine waits for them to expire. See tekil.release_leases.
-- parameters: ids epochs instance
select tekil.release_leases(:ids::uuid[], :epochs::bigint[], :instance::uuid)
