-- needs: debts/change_debt posting/post ledger/system_account ledger/account_balance
-- Credits a locked account what it lacks of an amount, from the receivable account, and makes that its debt. With is_netted, the next
-- sales are expected to repay a new debt, so it gets its case only after 14 days.
create or replace function tekil.advance(account bigint, amount_minor bigint, moment timestamptz, posted_by text, payment uuid, is_netted boolean)
    returns uuid
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    id constant uuid := gen_random_uuid();
    debited constant tekil.account := (select a from tekil.account a where a.account_id = account);
    shortfall constant bigint := amount_minor - (select b.available_minor from tekil.account_balance b where b.account_id = account);
begin
    if shortfall <= 0 or debited.may_overdraw then
        return null;
    end if;
    perform tekil.post(array[row (id, 'debt', payment, null, posted_by)::tekil.transaction_row],
        array[row (id, 'entry', 1, tekil.system_account('receivable', debited.currency, null), -shortfall, debited.currency, null),
              row (id, 'entry', 2, account, shortfall, debited.currency, null)]::tekil.effect_row[], moment);
    perform tekil.change_debt(account, case when is_netted then 'netted' else 'incurred' end, shortfall, id, payment);
    return id;
end
$$;
revoke all on function tekil.advance from public;
