-- The first attempt of a new payment, opened by its accept.
--
-- This saves a commit when a provider connection is ready. The rule is tekil.open_attempts, which takes every payment
-- that gets no attempt here. FastPathsTest holds the two equal.

-- The send deadline of a new payment's first attempt. No row, if that needs a longer lease or newer provider settings,
-- or the deadline has passed. It has no SET clause, so that statements inline it.
create or replace function tekil.first_attempt(provider bigint, provider_version int, claimed_at timestamptz,
    locked_until timestamptz, moment timestamptz, lease interval, margin interval)
    returns table (send_before timestamptz)
    language sql stable
begin atomic
    select least(locked_until, claimed_at + v.send_deadline) - margin
      from tekil.provider v
     where v.provider_id = provider and v.version = provider_version
       and locked_until >= moment + lease * 0.5
       and least(locked_until, claimed_at + v.send_deadline) - margin > moment
    offset 0;
end;
grant execute on function tekil.first_attempt to tekil_engine;

-- Stores the first attempts whose request cannot be derived from the payment. The others are part of the payment's row.
create or replace function tekil.store_first_attempts(payments tekil.accept_row[], lease_epochs bigint[],
    request_bodies text[], provider_versions int[], instance uuid, moment timestamptz) returns void
    language plpgsql
as $$
begin
    insert into tekil.stored_attempt (
           operation_id, attempt, state, provider_id, provider_version,
           lease_epoch, instance_id, request_body,
           send_before, started_at, start_event)
    select d.operation_id, 1, 'open', p.provider_id, provider_versions[d.arrival],
           lease_epochs[d.arrival], instance, request_bodies[d.arrival],
           d.send_before, moment, nextval('tekil.key_event_event_id_seq')
      from unnest(payments) d join tekil.payment p on p.operation_id = d.operation_id
     where d.send_before is not null and d.stores_attempt and d.decline_code is null;
end
$$;
grant execute on function tekil.store_first_attempts to tekil_engine;
