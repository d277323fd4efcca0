-- Takes operations that are due: whose holder's lease has ended, or that are Unknown and given back. Processing first.
-- Each comes with its stored request and what is known of its attempts, so that this engine can go on without the client.
-- What this engine still works on is left to it, also where its lease could not be renewed in time ($4).
-- The second boolean after the attempts: whether a "not found" that is asked for from now on counts, by every attempt's grace.
-- is_new: an operation without a request message that nobody has held, and whose id is younger than this engine and server.
-- Fair over providers: each has places of its own ($5, $6; $3 where it is not named), so that a silent one starves none.
with room as (
    select v.provider_id, coalesce(h.places, $3::bigint) as places
      from tekil.provider v
      left join unnest($5::bigint[], $6::bigint[]) as h (provider_id, places) on h.provider_id = v.provider_id),
processing as (
    select x.* from room cross join lateral (
        select r.operation_id, r.merchant_id, r.idempotency_key, r.lease_holder, r.provider_id
          from tekil.idempotency_record r
         where r.provider_id = room.provider_id and r.status = 'Processing' and r.locked_until < clock_timestamp()
           and r.operation_id <> all ($4::uuid[])
         order by r.locked_until limit room.places for no key update skip locked) x),
unknown as (
    select x.* from room cross join lateral (
        select r.operation_id, r.merchant_id, r.idempotency_key, r.lease_holder, r.provider_id
          from tekil.idempotency_record r
         where r.provider_id = room.provider_id and r.status = 'Unknown' and r.locked_until < clock_timestamp()
           and r.operation_id <> all ($4::uuid[])
         order by r.locked_until
         limit greatest(room.places - (select count(*) from processing p where p.provider_id = room.provider_id), 0)
           for no key update skip locked) x),
due as (select * from processing union all select * from unknown),
taken as (
    update tekil.idempotency_record r
       set lease_epoch = r.lease_epoch + 1, lease_holder = $1, locked_until = clock_timestamp() + $2::interval
      from due d
     where (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
    returning r.*, d.lease_holder as holder_before),
told as (
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
    select t.merchant_id, t.idempotency_key, t.operation_id, 'takeover', $1, jsonb_build_object('from', t.holder_before)
      from taken t where t.holder_before is not null)
select t.operation_id, t.lease_epoch, t.status, t.merchant_id, t.idempotency_key, t.provider_id, t.invoice_id,
       t.invoice_is_number, t.amount_minor, t.currency, o.kind is not null,
       v.can_idempotent or t.kind = 'checkout' and a.is_restored is not true
           and (select k.repeats_pages from tekil.provider_kind k where k.kind = v.kind), v.can_inquiry,
       a.last_open, a.request_body, coalesce(a.sent, 0),
       coalesce(least(a.first_at + v.key_window, o.created_at + v.send_deadline) < clock_timestamp(), false)
           or a.is_earlier is true
           -- A provider that reported the charge and now cannot find it may also have lost its key.
           or v.can_inquiry and exists (select from tekil.provider_report e where e.operation_id = t.operation_id),
       coalesce(a.last_before + make_interval(secs => v.timeout_ms / 1000.0) + v.inquiry_grace < clock_timestamp(), true),
       v.version, t.payment_method, t.buyer, o.provider_reference, t.kind, t.payment_id, o.payment_reference, t.account_id,
       t.payment_type, t.description, v.name, t.checkout,
       (t.kind <> 'payment' and t.lease_epoch = 2 and t.holder_before is null
        and o.id_made_at > greatest(pg_catalog.pg_postmaster_start_time(),
                                    (select i.started_at from tekil.engine_instance i where i.instance_id = $1))) is true as is_new,
       t.destination, a.spent_keys
  from taken t
  join tekil.provider v on v.provider_id = t.provider_id
  left join lateral (select * from tekil.operation x where x.operation_id = t.operation_id limit 1) o on true
  left join lateral (
       select max(x.attempt) filter (where x.state = 'open') as last_open, min(x.request_body) as request_body,
              count(*) filter (where x.state <> 'not_sent') as sent, min(x.started_at) filter (where x.state <> 'not_sent') as first_at,
              max(x.send_before) as last_before, bool_or(x.why = 'restored') as is_restored,
              count(*) filter (where x.why = 'replayed_error') as spent_keys,
              bool_or(x.state <> 'not_sent' and tekil.of_earlier_account(x.provider_version, x.started_at, v.account_version, v.switched_until)) as is_earlier
         from tekil.attempt_request x where x.operation_id = t.operation_id) a on true
