-- An account by its id. While an old transaction is open, PostgreSQL keeps every later version of a row, and a lookup with
-- "=" reads them all. This range is scanned backwards and stops at the visible version, which usually lies on the last page.
-- The planner would drop the order after "=". It has no SET clause, so that statements inline it.
-- row_id may be used for an UPDATE only while the row is locked.
create or replace function tekil.account_row(id bigint)
    returns table (row_id tid, account_id bigint, kind text, currency text, status text, is_wallet boolean)
    language sql stable
begin atomic
    select a.ctid, a.account_id, a.kind, a.currency, a.status, a.is_wallet
      from tekil.account a where a.account_id between id and id order by a.account_id desc limit 1;
end;
revoke all on function tekil.account_row(bigint) from public;
grant execute on function tekil.account_row(bigint) to tekil_engine;
