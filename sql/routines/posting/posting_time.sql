-- The time of a posting that happens at `moment`. If that day is being closed, or the clock was set back, it is the start of the
-- open day, so that no posting fails because of a close. The lock is the one that the posting takes anyway. Taking it before
-- reading the calendar lets tekil.lock_ledger_until find every transaction that has read an older one.
create or replace function tekil.posting_time(moment timestamptz) returns timestamptz
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    lock table tekil.ledger_transaction in row exclusive mode;
    return (select greatest(moment, c.posts_from) from tekil.ledger_calendar c where c.only_row);
end
$$;
revoke all on function tekil.posting_time(timestamptz) from public;
grant execute on function tekil.posting_time(timestamptz) to tekil_engine;
