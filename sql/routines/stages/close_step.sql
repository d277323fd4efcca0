-- needs: stages/staged_json operations/close_operations evidence/close_contradictions
-- Stores the response of a step that has ended, once its payment is up to date. The response is the payment: with the reason if
-- the step failed, and not stored if it can be derived. A checkout's 202 follows its payment; see tekil.key_response.
create or replace function tekil.close_step(step tekil.payment_step, decided tekil.finish_row, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    stage constant text := (select p.stage from tekil.payment p where p.operation_id = step.payment_id);
    code constant smallint := case when step.kind = 'checkout' and step.status = 'Completed' then 202
                                   when step.kind = 'cancellation' then case stage when 'Canceled' then 201 else 402 end
                                   when step.status = 'Completed' then 201 else 402 end;
begin
    decided.response_body := case
        when code = 402 and step.operation_id <> step.payment_id then
            left(tekil.staged_json(step.payment_id, false), -1)
                || coalesce(',"declineCode":' || to_json(step.decline_code),
                            ',"failureCode":' || to_json(replace(step.failure_code, 'not_charged', 'not_executed')), '')
                || ',"retry":"new-key"}'
        when stage = 'Authorized' and code = 201 then tekil.staged_json(step.payment_id) end;
    perform tekil.close_operations(array[decided], moment);
    update tekil.idempotency_record r set response_status = code where r.operation_id = step.operation_id and r.response_status <> code;
    insert into tekil.kept_body select step.operation_id, moment where step.operation_id <> step.payment_id on conflict do nothing;
    perform tekil.close_contradictions(array[step.operation_id]);
end
$$;
revoke all on function tekil.close_step from public;
grant execute on function tekil.close_step to tekil_engine;
