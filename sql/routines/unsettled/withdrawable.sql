-- needs: unsettled/settled_money
-- The most that a merchant can withdraw from an account now.
create or replace function tekil.withdrawable(merchant bigint, account bigint) returns bigint
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    available constant bigint := (select b.available_minor from tekil.account_balance b where b.account_id = account);
begin
    if available <= 0 or not (select m.withdraws_settled_only from tekil.merchant m where m.merchant_id = merchant) then
        return greatest(available, 0);
    end if;
    return (select greatest(least(s.amount_minor, s.total_minor), 0)
              from tekil.account a, tekil.settled_money(merchant, a.currency, array[account], not exists (
                       select from tekil.provider v
                        where v.payout_merchant_id = merchant and (v.kind = 'stripe' or 'withdraw' = any (v.features)))) s
             where a.account_id = account);
end
$$;
revoke all on function tekil.withdrawable from public;
grant execute on function tekil.withdrawable to tekil_engine;
