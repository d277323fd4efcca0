-- Locks accounts against every posting. Credits to shards and append-only accounts take only FOR KEY SHARE, and must not miss a new hold.
create or replace function tekil.lock_balances(accounts bigint[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform from tekil.account a where a.account_id = any (accounts) and a.posting_mode <> 'plain' order by a.account_id for update;
    perform from tekil.account a where a.account_id = any (accounts) order by a.account_id for no key update;
end
$$;
revoke all on function tekil.lock_balances from public;
