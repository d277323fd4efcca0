-- needs: withdrawals/note_withdrawal withdrawals/reported_withdrawal
-- A booking for a withdrawal's case, and its reversal by a void, are postings of that withdrawal. One that credits its last return,
-- such as a return less a fee, makes it Returned.
create or replace function tekil.track_withdrawal_booking() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    id constant uuid := (select c.subject from tekil.reconciliation_case c where c.case_id = new.case_id);
    made tekil.withdrawal;
begin
    insert into tekil.withdrawal_posting values (new.transaction_id, id);
    update tekil.withdrawal w set returned_at = clock_timestamp(), version = w.version + 1
     where w.withdrawal_id = id and new.amount_minor > 0 and w.status = 'Completed' and w.returned_at is null
       and (select m.returns >= m.payments from tekil.reported_withdrawal(w, null, null) m)
    returning * into made;
    if found then
        perform tekil.note_withdrawal(made, 'Returned', jsonb_build_object('step', 'returned', 'by', 'request ' || new.request_id), null,
            made.returned_at);
    end if;
    return null;
end
$$;
revoke all on function tekil.track_withdrawal_booking from public;

create or replace trigger withdrawal_booking after insert on tekil.case_booking
    for each row when (new.movement like 'withdrawal %') execute function tekil.track_withdrawal_booking();
