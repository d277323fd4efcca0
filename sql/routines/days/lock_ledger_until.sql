-- Takes the next step towards a ledger that cannot change before `until`. Each call needs its own transaction. It returns ready,
-- again, or waiting (for a writer). First postings are moved past that instant, then earlier rows are refused. After each of the two
-- it waits for the transactions that were writing to the ledger, which may not have seen the change. They are found in pg_locks,
-- which needs no privilege, and nobody waits for this function.
create or replace function tekil.lock_ledger_until(until timestamptz) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    calendar tekil.ledger_calendar;
begin
    select * into calendar from tekil.ledger_calendar c where c.only_row for no key update;
    if calendar.posts_from < until then
        update tekil.ledger_calendar c set posts_from = until, awaited = null where c.only_row;
        return 'again';
    end if;
    if calendar.awaited is distinct from '{}' then
        update tekil.ledger_calendar c
           set awaited = array(
                   select distinct l.virtualtransaction from pg_locks l
                    where l.database = (select d.oid from pg_database d where d.datname = current_database())
                      and l.relation in ('tekil.ledger_transaction'::regclass, 'tekil.ledger_entry'::regclass)
                      and l.mode = 'RowExclusiveLock' and l.pid is distinct from pg_backend_pid()
                      and (calendar.awaited is null or l.virtualtransaction = any (calendar.awaited) or l.pid is null)) -- no pid: prepared
         where c.only_row returning * into calendar;
    end if;
    if calendar.awaited <> '{}' then
        return 'waiting';
    end if;
    if calendar.locked_until < until then
        update tekil.ledger_calendar c set locked_until = c.posts_from, awaited = null where c.only_row;
        return 'again';
    end if;
    return 'ready';
end
$$;
revoke all on function tekil.lock_ledger_until(timestamptz) from public;
