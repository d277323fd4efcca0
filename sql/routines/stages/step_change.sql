-- needs: operations/change_row
-- A step's state as an event of its payment's key, for tekil.record_changes.
create or replace function tekil.step_change(s tekil.payment_step, payment_key text, facts jsonb) returns tekil.change_row
    language sql stable
return row ('Payment', s.operation_id, s.payment_id, null, null, null, null, null, null, null, null, s.merchant_id, payment_key, null, jsonb_strip_nulls(
    jsonb_build_object('stepId', s.operation_id, 'step', s.kind, 'status', s.status, 'amountMinor', s.amount_minor) || facts))::tekil.change_row;
revoke all on function tekil.step_change from public;
grant execute on function tekil.step_change to tekil_engine;
