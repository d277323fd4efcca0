-- needs: debts/open_debt_case
-- Records a change of what an account owes, and keeps the account's case equal to it. The caller has posted the
-- transaction to the receivable account, and holds the account. The cause netted is incurred, with a delayed case.
create or replace function tekil.change_debt(account bigint, cause text, amount_minor bigint, transaction_id uuid, payment uuid)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    subject constant uuid := md5('debt ' || account)::uuid;
    owed constant bigint := coalesce((select d.owed_minor from tekil.debt d where d.account_id = account), 0) + amount_minor;
begin
    insert into tekil.debt_change values (transaction_id, account, replace(cause, 'netted', 'incurred'), amount_minor, payment);
    if owed = 0 then
        delete from tekil.debt d where d.account_id = account;
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.kind = 'debt' and c.subject = subject and c.state = 'open';
        return;
    end if;
    insert into tekil.debt values (account, owed, clock_timestamp() + interval '14 days')
    on conflict (account_id) do update set owed_minor = excluded.owed_minor;
    perform tekil.open_debt_case(account, amount_minor, transaction_id, payment) where amount_minor > 0 and cause <> 'netted';
    update tekil.reconciliation_case c set at_risk_minor = owed
     where c.kind = 'debt' and c.subject = subject and c.state = 'open' and c.at_risk_minor <> owed;
end
$$;
revoke all on function tekil.change_debt(bigint, text, bigint, uuid, uuid) from public;
