-- needs: stages/step_refusal stages/write_steps operations/record_changes operations/schedule_operation overview/count_transitions
-- Starts and schedules a capture or a cancellation that has no claim. Returns null, no_payment, or a refusal of tekil.step_refusal.
create or replace function tekil.start_step(id uuid, payment_id uuid, kind text, amount_minor bigint, requested_by text,
    merchant_key text, instance uuid) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    paid tekil.payment;
    refusal text;
    moment timestamptz;
begin
    select * into paid from tekil.payment p where p.operation_id = payment_id for no key update;
    refusal := case when found then tekil.step_refusal(paid, kind, amount_minor) else 'no_payment' end;
    if refusal is not null then
        return refusal;
    end if;
    moment := clock_timestamp();
    perform tekil.record_changes(array(select tekil.write_steps(array[row (id, kind, payment_id, merchant_key, requested_by, null, amount_minor,
        null, null, null, null, null)::tekil.request_row], moment)), instance, moment);
    perform tekil.schedule_operation(id, paid.account_id, null) where merchant_key is null;
    perform tekil.count_transitions('stage', '{}', array[payment_id], coalesce(instance, '00000000-0000-0000-0000-000000000000'), moment);
    return null;
end
$$;
revoke all on function tekil.start_step from public;
grant execute on function tekil.start_step to tekil_engine;
