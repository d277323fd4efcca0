-- needs: withdrawals/withdrawal_json
-- Adds a step to a withdrawal's history and, if `message` names one, sends that message. The caller holds the withdrawal's row.
create or replace function tekil.note_withdrawal(w tekil.withdrawal, message text, facts jsonb, instance uuid, moment timestamptz) returns void
    language sql
    set search_path = pg_catalog
as $$
    with numbered as (
        update tekil.withdrawal x set message_sequence = x.message_sequence + 1
         where x.withdrawal_id = w.withdrawal_id and message is not null
        returning x.message_sequence),
    messages as (
        insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at)
        select w.withdrawal_id, n.message_sequence, 'Withdrawal' || message, tekil.withdrawal_json(w), moment, moment from numbered n)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    values (w.merchant_id, w.idempotency_key, w.withdrawal_id, 'withdrawal', instance,
            jsonb_strip_nulls(jsonb_build_object('status', w.status) || facts), moment)
$$;
revoke all on function tekil.note_withdrawal from public;
grant execute on function tekil.note_withdrawal to tekil_engine;
