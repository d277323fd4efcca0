-- needs: stages/write_step stages/close_step stages/follow_provider stages/update_stage stages/prompt_inquiry
-- The finish of an authorization, checkout, capture or cancellation. The caller holds the record.
-- A capture or cancellation that fails leaves the payment as it was. The provider may know why, so it is asked.
create or replace function tekil.finish_step(decided tekil.finish_row, details jsonb, instance uuid, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    paid tekil.payment;
    step tekil.payment_step;
begin
    select * into paid from tekil.payment p
     where p.operation_id = (select s.payment_id from tekil.payment_step s where s.operation_id = decided.operation_id) for no key update;
    step := tekil.write_step(decided, instance, moment);
    if step.completed_at is null then
        null;
    elsif step.operation_id = step.payment_id then
        if step.status = 'Completed' or decided.outcome in ('declined', 'lapsed') then
            perform tekil.follow_provider(paid, decided, details, instance, moment);
        else
            perform tekil.end_stages(paid, 'Failed', null, step.failure_code, false, instance, moment);
        end if;
    elsif paid.completed_at is not null then -- the customer paid, or the page ended, while it was being canceled
        perform tekil.open_cases('{cancellation_contradicted}', array[paid.operation_id], array['cancellation ' || step.operation_id],
                    array[jsonb_build_object('cancellationId', step.operation_id, 'proof', 'canceled', 'atRiskMinor', step.amount_minor)], instance)
          where step.status = 'Completed' and paid.status = 'Completed';
    elsif step.status = 'Failed' then
        perform tekil.prompt_inquiry(paid.operation_id);
        update tekil.staged_payment s
           set overdue_at = greatest(s.authorized_until, moment + case step.requested_by when 'expiry' then interval '10 minutes' else '0' end)
         where s.payment_id = paid.operation_id and s.reached = 'Authorized';
    elsif step.kind = 'capture' then
        perform tekil.set_reference(paid, decided.reference);
        perform tekil.end_stages(paid, 'Completed', step.amount_minor, null, false, instance, moment);
    else
        perform tekil.end_stages(paid, 'Canceled', null, case step.requested_by when 'expiry' then 'expired' else 'canceled' end, false,
            instance, moment);
    end if;
    perform tekil.update_stage(paid.operation_id,
        coalesce(decided.code, case when (step.kind, step.status) = ('cancellation', 'Completed') then 'canceled' else decided.outcome end),
        instance, moment);
    perform tekil.close_step(step, decided, moment) where step.completed_at is not null;
end
$$;
revoke all on function tekil.finish_step from public;
grant execute on function tekil.finish_step to tekil_engine;
