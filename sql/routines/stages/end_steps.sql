-- needs: stages/hold_has_ended payments/announce_payment operations/outcome_codes stages/step_change stages/follow_provider stages/move_stages stages/prompt_inquiry
-- The row update of authorizations, checkouts, captures and cancellations in tekil.end_operations, and of their payments.
-- A capture or cancellation that fails leaves the payment as it was. The provider may know why, so it is asked.
create or replace function tekil.end_steps(decided tekil.finish_row[], details text[], moves tekil.stage_move[], instance uuid,
    moment timestamptz) returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    step record;
    reports tekil.finish_row[];
    refused uuid[];
begin
    for step in
        update tekil.payment_step s
           set status = d.becomes, completed_at = case when c.is_final then moment end, decline_code = c.decline_code, failure_code = c.failure_code,
               unknown_reason = coalesce(c.unknown_reason, s.unknown_reason), provider_reference = coalesce(d.reference, s.provider_reference)
          from unnest(decided) d, tekil.outcome_codes(d, null, instance) c, tekil.payment p
         where s.operation_id = d.operation_id and p.operation_id = s.payment_id
        returning s.*, d as reported, d.was, d.outcome, d.arrival, d.reference, c.cause, p.status as payment_status,
                  tekil.step_change(s, p.idempotency_key, jsonb_build_object('code', d.code, 'providerReference', d.reference)) as change
    loop
        if step.status <> step.was then
            return next step.change;
        end if;
        if step.status = 'Failed' and step.operation_id <> step.payment_id and step.requested_by <> 'expiry' then
            refused := refused || step.operation_id;
        end if;
        continue when instance is null; -- a resolution brings its own move
        if step.completed_at is null then
            moves := moves || tekil.move_of(step.payment_id, step.cause);
        elsif step.operation_id = step.payment_id and (step.status = 'Completed' or step.outcome in ('declined', 'lapsed')) then
            reports := reports || step.reported;
        elsif step.operation_id = step.payment_id then
            moves := moves || tekil.move_of(step.payment_id, step.cause, 'Failed', failure_code => step.failure_code);
        elsif step.payment_status in ('Completed', 'Failed') then -- the customer paid, or the page ended, while it was being canceled
            perform tekil.open_cases('{cancellation_contradicted}', array[step.payment_id], array['cancellation ' || step.operation_id],
                array[jsonb_build_object('cancellationId', step.operation_id, 'proof', 'canceled', 'atRiskMinor', step.amount_minor)], instance)
              where step.status = 'Completed' and step.payment_status = 'Completed';
        elsif step.status = 'Failed' and tekil.hold_has_ended(step.payment_id) then
            moves := moves || tekil.move_of(step.payment_id, step.cause, 'Canceled', failure_code => 'released');
        elsif step.status = 'Failed' then
            perform tekil.prompt_inquiry(step.payment_id);
            update tekil.staged_payment s
               set overdue_at = greatest(s.authorized_until, moment + case step.requested_by when 'expiry' then interval '10 minutes' else '0' end)
             where s.payment_id = step.payment_id and s.reached = 'Authorized';
            -- Another amount was reported as captured meanwhile, so the hold is gone.
            moves := moves || tekil.move_of(step.payment_id, step.cause, doubt => (
                select c.kind from tekil.reconciliation_case c where c.kind = 'amount_mismatch' and c.subject = step.payment_id and c.state = 'open'));
        elsif step.kind = 'capture' then
            moves := moves || tekil.move_of(step.payment_id, step.cause, 'Completed', step.reference, step.amount_minor);
        else
            moves := moves || tekil.move_of(step.payment_id, step.cause, 'Canceled',
                                            failure_code => case step.requested_by when 'expiry' then 'expired' else 'canceled' end);
        end if;
    end loop;
    moves := moves || array(select tekil.follow_provider(reports, details, instance, moment) where reports is not null);
    return query select * from tekil.move_stages(moves, moment);
    if refused is not null then
        perform tekil.announce_payment(s.payment_id, initcap(s.kind) || 'Failed', moment, coalesce(',"declineCode":' || to_json(s.decline_code),
                    ',"failureCode":' || to_json(replace(s.failure_code, 'not_charged', 'not_executed'))))
           from tekil.payment_step s join tekil.payment p on p.operation_id = s.payment_id
          where s.operation_id = any (refused) and p.completed_at is null;
    end if;
end
$$;
revoke all on function tekil.end_steps from public;
grant execute on function tekil.end_steps to tekil_engine;
