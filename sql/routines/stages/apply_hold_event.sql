-- needs: bookings/reported_money compact/payment_reference operations/finish_operations people/uuid_of
-- Applies an event about a hold or a page that does not come under its payment's id. It has the id of a capture or a
-- cancellation that a restore has lost or that the provider's panel made, or of a step to which its status does not apply.
-- The payment is that step's, the one in originalOperationId, or the one with the event's reference.
-- False if there is none, or if the event is about something else.
create or replace function tekil.apply_hold_event(event tekil.provider_event, instance uuid) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    body constant jsonb := event.body::jsonb;
    reference constant text := nullif(left(body ->> 'providerReference', 200), '');
    outcome text := '{"captured": "captured", "authorized": "authorized", "canceled": "lapsed", "expired": "lapsed"}'::jsonb
                    ->> (body ->> 'status');
    paid tekil.payment;
    charged bigint;
begin
    if outcome is null then
        return false;
    end if;
    select p.* into paid
      from (select 1, s.payment_id from tekil.payment_step s where s.operation_id = tekil.uuid_of(body ->> 'operationId')
            union all
            select 2, tekil.uuid_of(body ->> 'originalOperationId')
            union all
            select 3, r.operation_id from tekil.payment_reference r where r.provider_reference = reference) named (place, id)
      join tekil.payment p on p.operation_id = named.id and p.provider_id = event.provider_id
      join tekil.staged_payment s on s.payment_id = p.operation_id
     where s.is_manual or outcome = 'lapsed'
     order by named.place, p.created_at desc limit 1;
    if not found then
        return false;
    end if;

    if outcome = 'captured' then
        charged := (select m.amount_minor from tekil.reported_money(event.body) m where m.currency = paid.currency);
        outcome := case charged when paid.amount_minor then 'captured' else 'unknown' end;
    end if;
    perform tekil.finish_operations(array[paid.operation_id], '{0}', '{null}', array[outcome], array[reference],
        array[case outcome when 'unknown' then 'amount_mismatch' end], '{null}', array[event.body], instance, '{true}',
        details => array[jsonb_strip_nulls(jsonb_build_object(
            'chargedMinor', nullif(charged, paid.amount_minor), 'until', body ->> 'authorizedUntil'))::text]);
    return true;
end
$$;
revoke all on function tekil.apply_hold_event from public;
grant execute on function tekil.apply_hold_event to tekil_engine;
