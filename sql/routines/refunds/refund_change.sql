-- needs: operations/change_row refunds/refund_json
-- A refund's new state for tekil.record_changes, with the next message of its payment. The refund of an extra charge has no message,
-- because the merchant never had that money.
create or replace function tekil.refund_change(f tekil.refund, digits int, payment_key text, sequence int, was text, cause text, facts jsonb)
    returns tekil.change_row
    language sql stable
return row ('Refund', f.refund_id, f.operation_id, was, f.status, f.version, cause, null, case when f.charge_reference is null then sequence end,
    case when f.reversed_at is not null then 'Failed' when f.status = 'Processing' then 'Requested' else f.status end, tekil.refund_text(f, digits),
    f.merchant_id, payment_key, f.merchant_key, jsonb_strip_nulls(jsonb_build_object('refundId', f.refund_id, 'status', f.status,
        'amountMinor', f.amount_minor, 'chargeReference', f.charge_reference)) || facts)::tekil.change_row;
revoke all on function tekil.refund_change from public;
grant execute on function tekil.refund_change to tekil_engine;
