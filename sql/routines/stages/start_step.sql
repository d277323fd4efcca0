-- needs: stages/step_refusal stages/note_step stages/update_stage operations/schedule_operation
-- The accept of a capture or a cancellation. A null amount is the payment's. Returns null, no_payment, or a refusal of
-- tekil.step_refusal. Without a merchant's key it has no claim yet, and is scheduled here.
-- While a partial capture is open, the payment already has its amount, so that a settlement line can match.
create or replace function tekil.start_step(id uuid, payment_id uuid, kind text, amount_minor bigint, requested_by text,
    merchant_key text, instance uuid) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    paid tekil.payment;
    step tekil.payment_step;
    refusal text;
    moment timestamptz;
begin
    select * into paid from tekil.payment p where p.operation_id = payment_id for no key update;
    refusal := case when found then tekil.step_refusal(paid, kind, amount_minor) else 'no_payment' end;
    if refusal is not null then
        return refusal;
    end if;
    moment := clock_timestamp();
    insert into tekil.payment_step (operation_id, payment_id, kind, merchant_id, merchant_key, requested_by, provider_id, amount_minor,
        currency, status, payment_reference, created_at)
    values (id, payment_id, kind, paid.merchant_id, merchant_key, requested_by, paid.provider_id, coalesce(amount_minor, paid.amount_minor),
            paid.currency, 'Processing', paid.provider_reference, moment)
    returning * into step;
    update tekil.payment p set captured_minor = step.amount_minor where p.operation_id = paid.operation_id and step.amount_minor < p.amount_minor;
    perform tekil.schedule_operation(id, paid.account_id, null) where merchant_key is null;
    perform tekil.note_step(step, jsonb_build_object('by', requested_by), instance, moment);
    perform tekil.update_stage(paid.operation_id, kind, instance, moment);
    return null;
end
$$;
revoke all on function tekil.start_step from public;
grant execute on function tekil.start_step to tekil_engine;
