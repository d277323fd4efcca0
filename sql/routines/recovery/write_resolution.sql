-- needs: recovery/ask_for_aliases payments/payment_json payments/with_charged operations/close_operations operations/decided_row
-- Writes the end that people have proved for an Unknown payment: its state and history, its record with the answer that
-- repeats get, its message. What was released is asked for some more times, since it may yet turn out to be captured.
-- The caller holds record and payment, and has posted the effect.
create or replace function tekil.write_resolution(held tekil.payment, resolution text, charged_minor bigint, cause text,
    posted_by text, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    becomes text := case resolution when 'charged' then 'Completed' else 'Failed' end;
    body text;
begin
    update tekil.payment p
       set status = becomes, failure_code = case becomes when 'Failed' then 'not_charged' end,
           captured_minor = nullif(charged_minor, held.amount_minor),
           charged_back_minor = least(p.charged_back_minor, charged_minor), message_sequence = p.message_sequence + 1,
           version = p.version + 1, updated_at = moment, completed_at = moment
     where p.operation_id = held.operation_id;
    insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, at, provider_reference)
    values (held.operation_id, held.version + 1, held.status, becomes, cause, moment, held.provider_reference);
    delete from tekil.business_identity b
     where becomes = 'Failed' and b.merchant_id = held.merchant_id and b.invoice_id = held.invoice_id
       and b.payment_type = held.payment_type and b.operation_id = held.operation_id;
    select tekil.with_charged(tekil.payment_json(p.operation_id, p.status, p.invoice_id, p.invoice_is_number, p.amount_minor, p.currency,
               c.exponent, p.provider_reference, p.decline_code, p.failure_code, p.created_at, p.completed_at, p.metadata),
               p.captured_minor, p.currency) into body
      from tekil.payment p join tekil.currency c on c.code = p.currency where p.operation_id = held.operation_id;
    insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at)
    values (held.operation_id, held.message_sequence + 1, 'Payment' || becomes, body, moment, moment);
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, facts, at)
    values (held.merchant_id, held.idempotency_key, held.operation_id, 'resolved',
            jsonb_strip_nulls(jsonb_build_object('resolution', resolution, 'cause', cause, 'by', posted_by,
                'chargedMinor', charged_minor)), moment);
    perform tekil.close_operations(array[tekil.decided_row(held.operation_id, becomes, body)], moment);
    insert into tekil.late_inquiry (operation_id, provider_id, due_at)
    select held.operation_id, v.provider_id, moment + interval '10 seconds'
      from tekil.provider v where becomes = 'Failed' and v.provider_id = held.provider_id and v.can_inquiry
    on conflict do nothing;
    perform tekil.ask_for_aliases(array[held.operation_id]) where becomes = 'Completed';
end
$$;
revoke all on function tekil.write_resolution(tekil.payment, text, bigint, text, text, timestamptz) from public;
grant execute on function tekil.write_resolution(tekil.payment, text, bigint, text, text, timestamptz) to tekil_engine;
