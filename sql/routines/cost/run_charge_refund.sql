-- needs: bookings/run_booking refunds/tell_refund operations/schedule_operation
-- Starts an approved refund_charge under the request's refund id. The payment and its merchant's balance do not change.
create or replace function tekil.run_charge_refund(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    booking tekil.action_request := held;
    made tekil.refund;
begin
    booking.effect := held.effect -> 'booking';
    if jsonb_typeof(booking.effect) = 'object' then
        if (tekil.run_booking(booking, posted_by)).state <> 'executed' then
            return row ('stale', 'object_state', '{}')::tekil.action_run;
        end if;
    end if;
    insert into tekil.refund (refund_id, operation_id, merchant_id, provider_id, account_id, amount_minor, currency, reason,
        requested_by, status, charge_reference, created_at, updated_at)
    select held.refund_id, p.operation_id, p.merchant_id, p.provider_id, tekil.system_account('suspense', held.currency, null),
           held.amount_minor, held.currency, held.reason_code, posted_by, 'Processing',
           held.effect #>> '{providerCall,chargeReference}', moment, moment
      from tekil.payment p where p.operation_id = held.operation_id
    returning * into made;
    perform tekil.schedule_operation(made.refund_id, made.account_id, made.reason);
    perform tekil.tell_refund(made, null, jsonb_build_object('step', 'started', 'by', posted_by), moment);
    return row ('executing', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_charge_refund(tekil.action_request, text) from public;
