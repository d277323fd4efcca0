-- needs: operations/finish_row
-- Stores an event for each outcome that is not derived from its attempt; settlement records its own.
-- An Unknown operation's lease is released, and it is due again after a pause that grows with each try.
create or replace function tekil.record_unusual_outcomes(unusual tekil.finish_row[], instance uuid, moment timestamptz)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with events as (
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
        select d.merchant_id, d.idempotency_key, d.operation_id,
               case when d.asked then 'inquiry' when d.outcome in ('not_sent', 'expired') then 'not_sent'
                    when d.http_status is null then 'no_answer' else 'answer' end, instance,
               jsonb_strip_nulls(jsonb_build_object('attempt', d.attempt, 'proof', d.outcome, 'httpStatus', d.http_status,
                   'code', d.code, 'providerReference', d.reference)), moment
          from unnest(unusual) d where d.outcome <> 'left' and (d.outcome, d.code) is distinct from ('captured', 'settlement'))
    update tekil.idempotency_record r
       set status = 'Unknown', lease_holder = null, lease_epoch = r.lease_epoch + 1,
           (buyer, locked_until) = (
               select case when v.can_idempotent or r.kind = 'checkout' then r.buyer end, moment + case
                          when d.outcome = 'left' or not (v.can_inquiry or v.can_idempotent) then interval '1 day'
                          when r.status = 'Processing' then interval '1 second'
                          else least(interval '1 second' * 2 ^ least(r.recovery_tries, 10), interval '10 minutes') end
                 from tekil.provider v where v.provider_id = r.provider_id),
           recovery_tries = case when r.status = 'Unknown' then r.recovery_tries + 1 else 0 end
      from unnest(unusual) d
     where (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
       and d.becomes = 'Unknown';
end
$$;
revoke all on function tekil.record_unusual_outcomes from public;
grant execute on function tekil.record_unusual_outcomes to tekil_engine;
