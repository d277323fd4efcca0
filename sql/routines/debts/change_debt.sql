-- needs: debts/review_debt
-- Records a change of what an account owes, and keeps the account's case in line with it. The caller has posted the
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
    change tekil.debt_change;
begin
    insert into tekil.debt_change values (transaction_id, account, replace(cause, 'netted', 'incurred'), amount_minor, payment)
    returning * into change;
    if cause = 'written_off' then
        update tekil.debt_cause c set is_written_off = true where c.account_id = account and not c.is_written_off;
    end if;
    if owed = 0 then
        delete from tekil.debt d where d.account_id = account;
        delete from tekil.debt_cause c where c.account_id = account and not c.is_written_off;
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.kind = 'debt' and c.subject = subject and c.state = 'open';
        return;
    end if;
    insert into tekil.debt (account_id, owed_minor, case_due_at) values (account, owed, clock_timestamp() + interval '14 days')
    on conflict (account_id) do update set owed_minor = excluded.owed_minor;
    if cause = 'incurred' then
        perform tekil.review_debt(account, change);
    elsif exists (select from tekil.reconciliation_case c where c.kind = 'debt' and c.subject = subject and c.state = 'open') then
        perform tekil.review_debt(account, null);
    end if;
end
$$;
revoke all on function tekil.change_debt(bigint, text, bigint, uuid, uuid) from public;
