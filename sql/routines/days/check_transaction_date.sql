-- Trigger that refuses a ledger transaction dated in a closed day.
create or replace function tekil.check_transaction_date() returns trigger
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if new.posted_at < (select c.locked_until from tekil.ledger_calendar c where c.only_row) then
        raise exception 'ledger transaction % is dated in a closed day', new.transaction_id using errcode = 'P0001';
    end if;
    return null;
end
$$;
revoke all on function tekil.check_transaction_date() from public;
