-- needs: messages/message_json payments/payment_text
-- A kept event as its webhook has it. A saved card is read from its payment, where key rotation and erasure reach it.
create or replace function tekil.event_message(event tekil.merchant_event) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return tekil.message_json(event.kind, event.created_at, event.sequence, coalesce(
        (select left(event.body, -1) || ',"encryptedPaymentMethod":' || to_json(s.saved_method) || '}' from tekil.staged_payment s
          where s.payment_id = event.operation_id and event.kind in ('PaymentCompleted', 'PaymentUpdated')
            and starts_with(split_part(event.body, ',"status":"', 2), 'Completed')),
        event.body, (select t.response from tekil.payment_text t where t.operation_id = event.operation_id)));
end
$$;
revoke all on function tekil.event_message from public;
grant execute on function tekil.event_message to tekil_engine;
