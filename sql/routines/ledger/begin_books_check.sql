-- needs: ledger/books_due
-- Chooses the accounts of a new ledger check, and moves the pass over all accounts past them.
create or replace function tekil.begin_books_check(turn tekil.books_turn, moment timestamptz) returns tekil.books_turn
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.books_turn t
       set started_at = moment, due = d.due, whole = d.whole, done = 0, entries = 0, transactions = 0, worked = '0',
           touched_from = moment - interval '1 minute',
           cursor_account = case when exists (select from tekil.account a where a.account_id > d.last_account) then d.last_account else 0 end
      from (select coalesce(array_agg(x.account_id), '{}') as due, coalesce(array_agg(x.account_id) filter (where x.whole), '{}') as whole,
                   max(x.account_id) filter (where x.in_pass) as last_account
              from tekil.books_due(turn) x) d
    returning t.* into turn;
    return turn;
end
$$;
revoke all on function tekil.begin_books_check from public;
grant execute on function tekil.begin_books_check to tekil_engine;
