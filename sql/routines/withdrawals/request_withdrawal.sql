-- needs: actions/deciders_for actions/limit_of actions/look_at_action
-- Opens the approval request of a withdrawal that was just accepted, and parks its record.
create or replace function tekil.request_withdrawal(w tekil.withdrawal, reason text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    look constant tekil.action_look := tekil.look_at_action('send_withdrawal', w.withdrawal_id::text, null, null);
    moment constant timestamptz := clock_timestamp();
    due constant timestamptz := moment + interval '1 hour' * tekil.limit_of('valid_for', 'send_withdrawal', null, null);
begin
    insert into tekil.action_request (request_id, kind, object_id, object_version, effect, effect_hash, amount_minor, currency,
        reason_code, reason, evidence, facts, deciders_needed, created_at, updated_at, expires_at)
    values (w.withdrawal_id, 'send_withdrawal', look.object_id, look.object_version, look.effect, look.effect_hash, w.amount_minor,
            w.currency, reason, w.reference, '{}', look.facts,
            tekil.deciders_for('send_withdrawal', w.amount_minor, w.currency, look.effect), moment, moment, due);
    update tekil.stored_reservation b set expires_at = due + interval '24 hours' where b.operation_id = w.withdrawal_id;
    update tekil.idempotency_record r
       set lease_epoch = r.lease_epoch + 1, lease_holder = null, locked_until = '9999-12-31 00:00:00+00'
     where r.operation_id = w.withdrawal_id;
end
$$;
revoke all on function tekil.request_withdrawal from public;
