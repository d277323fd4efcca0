-- needs: debts/post_or_owe ledger/system_account
-- Posts that the provider has paid more for a withdrawal, or less if the amount is negative. What its account lacks becomes a debt;
-- suspense stands in for a closed account. The caller holds the withdrawal.
create or replace function tekil.post_withdrawn(w tekil.withdrawal, transaction_id uuid, kind text, amount_minor bigint, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    clearing constant bigint := tekil.system_account('clearing', w.currency, w.provider_id);
    account constant bigint := (select case a.status when 'open' then a.account_id else tekil.system_account('suspense', w.currency, null) end
                                  from tekil.account a where a.account_id = w.account_id);
begin
    if amount_minor > 0 then
        perform tekil.post_or_owe(transaction_id, kind, account, clearing, amount_minor, posted_by, null, w.withdrawal_id);
    else
        perform tekil.post_or_owe(transaction_id, kind, clearing, account, -amount_minor, posted_by, null, w.withdrawal_id);
    end if;
    insert into tekil.withdrawal_posting values (transaction_id, w.withdrawal_id);
end
$$;
revoke all on function tekil.post_withdrawn from public;
