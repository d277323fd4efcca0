-- Records the ledger check whose last step has run, and schedules the next one. The pause grows with the work, but has a limit:
-- at low CPU priority, a check on a busy machine takes much longer than its work.
create or replace function tekil.end_books_check(instance uuid, cadence interval, sums jsonb) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.books_check (instance_id, started_at, ended_at, accounts, entries, transactions, problems, totals)
    select instance, t.started_at, clock_timestamp(), t.done, t.entries, t.transactions, (select count(*) from tekil.books_problem), sums
      from tekil.books_turn t;
    delete from tekil.books_check c where c.ended_at < now() - interval '1 day';
    update tekil.books_turn t
       set due = null, whole = null, next_at = clock_timestamp() + greatest(cadence, least(t.worked * 10, interval '30 seconds')),
           pass_ended_at = case when t.cursor_account = 0 then t.started_at else t.pass_ended_at end;
end
$$;
revoke all on function tekil.end_books_check from public;
grant execute on function tekil.end_books_check to tekil_engine;
