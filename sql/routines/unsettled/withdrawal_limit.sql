-- needs: unsettled/unsettled_minor accounts/usable_account ledger/account_balance
-- The most that a merchant with --settled-only may withdraw in a currency, from all its accounts together:
--   their available money - unsettled money - their debts - what open cases lack of their holds.
-- It is one limit, so a transfer between the accounts does not change it. It is negative if more than that has left.
-- operator_pays: the withdrawal goes through a provider that does not pay the merchant directly.
-- A merchant may have very many wallets, so the sum stops once the limit reaches `enough`, and the result is at most that.
create or replace function tekil.withdrawal_limit(merchant bigint, of_currency text, operator_pays boolean, enough bigint)
    returns bigint
    language plpgsql stable
    set search_path = pg_catalog
    set jit = off
as $$
declare
    room numeric := -tekil.unsettled_minor(merchant, of_currency, operator_pays);
    available bigint;
begin
    select room - coalesce(sum(s.amount_minor), 0) into room
      from (select d.account_id, d.owed_minor from tekil.debt d
            union all
            select h.account_id, h.wanted_minor - h.held_minor from tekil.case_hold h where h.held_minor < h.wanted_minor
           ) s (account_id, amount_minor)
     where exists (select from tekil.usable_account g
                    where g.merchant_id = merchant and g.account_id = s.account_id and g.currency = of_currency offset 0);

    for available in
        select b.available_minor
          from (select a.account_id from tekil.account a where a.collection_of = merchant and a.currency = of_currency
                union all
                select g.account_id from tekil.merchant_account g
                 cross join lateral (select * from tekil.account x where x.account_id = g.account_id offset 0) a
                 where g.merchant_id = merchant and a.currency = of_currency and a.kind <> 'system'
                   and a.collection_of is distinct from merchant
                   and (a.available_minor <> 0 or a.posting_mode <> 'plain')) own
         cross join lateral (select * from tekil.account_balance x where x.account_id = own.account_id offset 0) b
    loop
        exit when room >= enough;
        room := room + available;
    end loop;
    return least(room, enough);
end
$$;
revoke all on function tekil.withdrawal_limit from public;
