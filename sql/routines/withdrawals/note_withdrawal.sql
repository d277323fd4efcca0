-- needs: corrections/with_correction withdrawals/withdrawal_change operations/record_changes
-- Adds `facts` to a withdrawal's history, and sends `message`; either may be null. The caller holds the withdrawal's row.
create or replace function tekil.note_withdrawal(w tekil.withdrawal, message text, facts jsonb, instance uuid, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    change tekil.change_row;
begin
    update tekil.withdrawal x set message_sequence = x.message_sequence + 1 where x.withdrawal_id = w.withdrawal_id and message is not null
    returning x.message_sequence into w.message_sequence;
    change := tekil.withdrawal_change(w, null, message, facts);
    change.body := case message when 'Corrected' then tekil.with_correction(change.body, w.withdrawal_id) else change.body end;
    perform tekil.record_changes(array[change], instance, moment);
end
$$;
revoke all on function tekil.note_withdrawal from public;
grant execute on function tekil.note_withdrawal to tekil_engine;
