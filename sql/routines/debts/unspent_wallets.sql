-- needs: ledger/account_balance
-- The money in the wallets of an own shop, for its collection account; zero for any other account. The provider pays
-- top-ups out to the shop before its customers spend them, so the collection account owes that much until they do.
-- An account that operators opened counts as a wallet if one of its last thousand entries is a top-up.
create or replace function tekil.unspent_wallets(account bigint) returns bigint
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    collection constant tekil.account := (select a from tekil.account a where a.account_id = account);
begin
    if not exists (select from tekil.provider v where v.payout_merchant_id = collection.collection_of) then
        return 0;
    end if;
    return (
        select coalesce(sum(b.available_minor + b.reserved_minor), 0)
          from tekil.merchant_account g
         cross join lateral (select * from tekil.account x where x.account_id = g.account_id offset 0) a
         cross join lateral (select * from tekil.account_balance x where x.account_id = g.account_id offset 0) b
         where g.merchant_id = collection.collection_of and a.currency = collection.currency and a.collection_of is null
           and (a.is_wallet or exists (
                   select from (select e.transaction_id from tekil.ledger_entry e where e.account_id = a.account_id
                                 order by e.posted_at desc limit 1000) recent
                    where (select p.source from tekil.payment p where p.operation_id = recent.transaction_id) = 'top_up')));
end
$$;
revoke all on function tekil.unspent_wallets from public;
grant execute on function tekil.unspent_wallets to tekil_engine;
