-- needs: operations/record_changes payments/charge_body stages/staged_json corrections/with_correction
-- Sends a message about a payment whose status stays as it is. `members` are added to its JSON. The caller holds the payment.
create or replace function tekil.announce_payment(id uuid, message text, moment timestamptz, members text default '') returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    change tekil.change_row;
begin
    update tekil.payment p set message_sequence = p.message_sequence + 1 where p.operation_id = id
    returning 'Payment', id, message, p.message_sequence, tekil.with_correction(
                  left(case when p.stage is null then tekil.charge_body(id) else tekil.staged_json(id, message = 'Updated') end, -1) || members || '}', id)
         into change.subject, change.owner_id, change.message, change.sequence, change.body;
    perform tekil.record_changes(array[change], null, moment);
end
$$;
revoke all on function tekil.announce_payment from public;
grant execute on function tekil.announce_payment to tekil_engine;
