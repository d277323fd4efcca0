-- The event has been applied, or is about nothing here; the history of its payment's key tells it.
with ended as (
    update tekil.provider_event e set state = $2, outcome = $3, ended_at = clock_timestamp(), payment_method = null
     where e.event_id = $1 and e.state = 'waiting'
    returning e.event_id)
insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
select $4::bigint, $5, $6::uuid, 'event', $7::uuid, jsonb_build_object('event', e.event_id, 'outcome', $3::text)
  from ended e where $4::bigint is not null
