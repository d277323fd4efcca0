-- needs: unsettled/withdrawal_limit ledger/account_balance
-- The most that a merchant can withdraw now from each of these accounts. Its limit is computed once for each currency.
create or replace function tekil.withdrawable_amounts(merchant bigint, accounts bigint[])
    returns table (account_id bigint, amount_minor bigint)
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    is_limited constant boolean := (select m.withdraws_settled_only from tekil.merchant m where m.merchant_id = merchant);
begin
    return query
    with balance as materialized (
        select b.account_id, b.currency, b.available_minor
          from unnest(accounts) i (id)
         cross join lateral (select * from tekil.account_balance x where x.account_id = i.id offset 0) b),
    limits as materialized (
        select b.currency,
               tekil.withdrawal_limit(merchant, b.currency, enough => max(b.available_minor), operator_pays => not exists (
                   select from tekil.provider v
                    where v.payout_merchant_id = merchant and (v.kind = 'stripe' or 'withdraw' = any (v.features))))
                   as limit_minor
          from balance b where is_limited and b.available_minor > 0 group by b.currency)
    select b.account_id, greatest(least(b.available_minor, l.limit_minor), 0) from balance b left join limits l using (currency);
end
$$;
revoke all on function tekil.withdrawable_amounts from public;
grant execute on function tekil.withdrawable_amounts to tekil_engine;
