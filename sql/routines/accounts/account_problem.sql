-- needs: accounts/usable_account
-- Why a merchant cannot move this currency on an account: no_account | other_currency. Null if it can.
create or replace function tekil.account_problem(merchant bigint, account bigint, wanted_currency text) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select case when u.account_id is null then 'no_account' when u.currency <> wanted_currency then 'other_currency' end
              from (select) one left join tekil.usable_account u on u.merchant_id = merchant and u.account_id = account and u.status = 'open');
end
$$;
revoke all on function tekil.account_problem from public;
grant execute on function tekil.account_problem to tekil_engine;
