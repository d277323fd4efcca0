-- A booking for a withdrawal's case, and its reversal by a void, are postings of that withdrawal.
create or replace function tekil.track_withdrawal_booking() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.withdrawal_posting
    select new.transaction_id, c.subject from tekil.reconciliation_case c where c.case_id = new.case_id;
    return null;
end
$$;
revoke all on function tekil.track_withdrawal_booking from public;

create or replace trigger withdrawal_booking after insert on tekil.case_booking
    for each row when (new.movement like 'withdrawal %') execute function tekil.track_withdrawal_booking();
