-- needs: holds/fill_holds
-- Pays the debts of these accounts from what they have available, and then fills their cases' holds.
-- tekil.move_accounts calls it, so that a credit pays a
-- debt before anything can spend it. It runs as the owner, because an engine cannot change a debt.
create or replace function tekil.collect_debts(accounts bigint[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    debt record;
    payable bigint;
    id uuid;
begin
    for debt in select d.account_id, d.owed_minor, a.currency from tekil.debt d join tekil.account a using (account_id)
                 where d.account_id = any (accounts) order by d.account_id for update of d
    loop
        payable := least(debt.owed_minor, (select b.available_minor from tekil.account_balance b where b.account_id = debt.account_id));
        continue when payable <= 0;
        id := gen_random_uuid();
        if tekil.post_transfer(id, 'debt', debt.account_id, tekil.system_account('receivable', debt.currency, null), payable,
                               'debt collection') <> 'done' then
            raise exception 'the balance of account % changed meanwhile', debt.account_id using errcode = '40001';
        end if;
        perform tekil.change_debt(debt.account_id, 'repaid', -payable, id, null);
    end loop;
    perform tekil.fill_holds(accounts);
end
$$;
revoke all on function tekil.collect_debts(bigint[]) from public;
grant execute on function tekil.collect_debts(bigint[]) to tekil_engine;
