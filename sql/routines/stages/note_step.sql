-- Adds a step's state to the history of its payment's key.
create or replace function tekil.note_step(step tekil.payment_step, facts jsonb, instance uuid, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select p.merchant_id, p.idempotency_key, p.operation_id, 'step', instance,
           jsonb_strip_nulls(jsonb_build_object('stepId', step.operation_id, 'step', step.kind, 'status', step.status,
               'amountMinor', step.amount_minor) || facts), moment
      from tekil.payment p where p.operation_id = step.payment_id;
end
$$;
revoke all on function tekil.note_step from public;
grant execute on function tekil.note_step to tekil_engine;
