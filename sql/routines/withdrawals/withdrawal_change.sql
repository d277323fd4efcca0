-- needs: operations/change_row withdrawals/withdrawal_json
-- A step in a withdrawal's history for tekil.record_changes. If it has a message, the row already has that message's number.
create or replace function tekil.withdrawal_change(w tekil.withdrawal, was text, message text, facts jsonb) returns tekil.change_row
    language sql stable
return row ('Withdrawal', w.withdrawal_id, w.withdrawal_id, was, w.status, null, null, null,
    case when message is not null then w.message_sequence end, message, case when message is not null then tekil.withdrawal_json(w) end,
    w.merchant_id, w.idempotency_key, null, jsonb_strip_nulls(jsonb_build_object('status', w.status) || facts))::tekil.change_row;
revoke all on function tekil.withdrawal_change from public;
grant execute on function tekil.withdrawal_change to tekil_engine;
