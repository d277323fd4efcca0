-- needs: payments/accept_row overview/count_transitions operations/close_operations
-- Ends the payments that accept has declined: their history, message and record. Their invoice is free again.
create or replace function tekil.write_declines(declined tekil.accept_row[], instance uuid, moment timestamptz)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, instance_id, at)
    select d.operation_id, 1, 'Processing', 'Failed', d.decline_code, instance, moment from unnest(declined) d;

    delete from tekil.business_identity b using unnest(declined) d
     where b.merchant_id = d.merchant_id and b.invoice_id = d.invoice_id and b.payment_type = d.payment_type
       and b.operation_id = d.operation_id;

    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select d.merchant_id, d.idempotency_key, d.operation_id, 'declined', instance, jsonb_build_object('code', d.decline_code), moment
      from unnest(declined) d;
    insert into tekil.outbox_message (operation_id, sequence, kind, next_at, created_at)
    select d.operation_id, 1, 'PaymentFailed', moment, moment from unnest(declined) d;

    perform tekil.close_operations(array(
        select row (d.arrival, d.operation_id, 'payment', d.merchant_id, d.idempotency_key, d.amount_minor, d.currency, null, null, null,
                    null, null, false, false, 'Processing', 'Failed', null)::tekil.finish_row from unnest(declined) d), moment);
    perform tekil.count_transitions('accept', '{}', array(select d.operation_id from unnest(declined) d), instance, moment);
end
$$;
revoke all on function tekil.write_declines(tekil.accept_row[], uuid, timestamptz) from public;
grant execute on function tekil.write_declines(tekil.accept_row[], uuid, timestamptz) to tekil_engine;
