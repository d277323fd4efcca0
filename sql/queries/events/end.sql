-- Marks events as applied or ignored, and adds each to the history of its payment's key.
-- parameters: event[] state[] outcome[] merchant[] key[] payment[] instance
with ended as (
    update tekil.provider_event e set state = i.state, outcome = i.outcome, ended_at = clock_timestamp(), payment_method = null
      from unnest(:event::bigint[], :state::text[], :outcome::text[], :merchant::bigint[], :key::text[], :payment::uuid[])
           i (event, state, outcome, merchant, key, payment)
     where e.event_id = i.event and e.outcome is null
    returning i.*)
insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts)
select e.merchant, e.key, e.payment, 'event', :instance::uuid, jsonb_build_object('event', e.event, 'outcome', e.outcome)
  from ended e where e.payment is not null
