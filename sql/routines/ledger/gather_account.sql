-- needs: ledger/active_reservation ledger/fold_account
-- Makes an account plain again: shards and unfolded credits go into its own row, and what is reserved on it needs no legs
-- any more. The caller holds the account's row for update, so that nobody posts to it.
create or replace function tekil.gather_account(account bigint) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.fold_account(account);
    with gone as (delete from tekil.account_shard s where s.account_id = account returning s.available_minor, s.reserved_minor)
    update tekil.account a
       set posting_mode = 'plain', shards = null, available_minor = a.available_minor + g.available,
           reserved_minor = a.reserved_minor + g.reserved
      from (select coalesce(sum(x.available_minor), 0)::bigint as available, coalesce(sum(x.reserved_minor), 0)::bigint as reserved
              from gone x) g
     where a.account_id = account and a.posting_mode <> 'plain';
    delete from tekil.reservation_leg l using tekil.active_reservation r
     where r.account_id = account and l.operation_id = r.operation_id;
end
$$;
revoke all on function tekil.gather_account(bigint) from public;
