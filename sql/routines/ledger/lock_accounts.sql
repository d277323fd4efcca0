-- Locks accounts that may incur a debt. Those that payments use come first, as in a dispute that posts its fee.
create or replace function tekil.lock_accounts(accounts bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    -- Credits to shards and append-only accounts take only FOR KEY SHARE, and must not miss a new debt.
    perform from tekil.account a where a.account_id = any (accounts) and a.posting_mode = 'plain'
      order by a.kind = 'system' and a.purpose <> 'clearing', a.account_id for no key update;
    perform from tekil.account a where a.account_id = any (accounts) and a.posting_mode <> 'plain' order by a.account_id for update;
end
$$;
revoke all on function tekil.lock_accounts from public;
