-- needs: stages/resolved_status stages/write_step stages/close_step stages/close_stages stages/update_stage stages/confirm_hold operations/decided_row
-- Writes the resolution of an Unknown staged payment, and ends its open step to match. See tekil.end_unknown_payment.
create or replace function tekil.resolve_stages(held tekil.payment, resolution text, charged_minor bigint, cause text,
    posted_by text, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    becomes constant text := tekil.resolved_status(held, resolution);
    step tekil.payment_step := (select o from tekil.payment_step o where o.payment_id = held.operation_id and o.completed_at is null);
    decided tekil.finish_row;
begin
    if step.operation_id is not null then
        decided := tekil.decided_row(step.operation_id,
            case when (step.kind = 'cancellation') <> (resolution = 'not_charged') then 'Failed' else 'Completed' end);
        decided.code := cause;
        step := tekil.write_step(decided, null, moment);
    end if;
    if becomes = 'Authorized' then
        perform tekil.confirm_hold(held, step.provider_reference);
    else
        perform tekil.close_stages(held, becomes, charged_minor, case becomes when 'Completed' then null else 'not_charged' end, false, moment);
    end if;
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts, at)
    values (held.merchant_id, held.idempotency_key, held.operation_id, 'resolved',
            jsonb_strip_nulls(jsonb_build_object('resolution', resolution, 'cause', cause, 'by', posted_by, 'chargedMinor', charged_minor)), moment);
    perform tekil.update_stage(held.operation_id, cause, null, moment);
    perform tekil.close_step(step, decided, moment) where step.operation_id is not null;
end
$$;
revoke all on function tekil.resolve_stages from public;
grant execute on function tekil.resolve_stages to tekil_engine;
