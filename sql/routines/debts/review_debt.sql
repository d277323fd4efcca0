-- needs: cases/open_subject_cases debts/unspent_wallets
-- Makes an account's debt case equal to what it owes beyond its unspent wallets, and schedules the next review. The caller
-- holds the debt. `increase` is a change that the case should list; without one, a case opens only if there is none.
-- Wallets change without the debt, so a debt that they cover in whole or part is reviewed daily. Once they stop covering
-- it, the next sales get the usual 14 days to repay it.
create or replace function tekil.review_debt(account bigint, increase tekil.debt_change) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    subject constant uuid := md5('debt ' || account)::uuid;
    debt constant tekil.debt := (select d from tekil.debt d where d.account_id = account);
    covered constant bigint := tekil.unspent_wallets(account);
    at_risk constant bigint := debt.owed_minor - covered;
    next_review constant timestamptz := case when covered > 0 then clock_timestamp() + interval '1 day' end;
begin
    if at_risk <= 0 then
        update tekil.debt d set is_covered = true, case_due_at = next_review where d.account_id = account;
        -- Such a debt may last forever, so its causes must not pile up. A dispute stays, because its win can come much later.
        delete from tekil.debt_cause c
         where c.account_id = account and not c.is_written_off
           and not exists (select from jsonb_object_keys(c.amounts) k
                            where exists (select from tekil.dispute d where d.operation_id = k::uuid offset 0));
        update tekil.reconciliation_case c set state = 'resolved', resolved_at = clock_timestamp()
         where c.kind = 'debt' and c.subject = subject and c.state = 'open';
        return;
    elsif debt.is_covered and increase.transaction_id is null then
        update tekil.debt d set is_covered = false, case_due_at = clock_timestamp() + interval '14 days' where d.account_id = account;
        return;
    end if;

    update tekil.debt d set is_covered = false, case_due_at = next_review where d.account_id = account;
    update tekil.reconciliation_case c set at_risk_minor = at_risk
     where c.kind = 'debt' and c.subject = subject and c.state = 'open';
    if not found or increase.transaction_id is not null then
        perform tekil.open_subject_cases('{debt}', '{null}', array[subject], null,
                    array[coalesce(increase.transaction_id, gen_random_uuid())::text],
                    array[jsonb_strip_nulls(jsonb_build_object('accountId', account, 'operationId', increase.operation_id,
                        'amountMinor', least(increase.amount_minor, at_risk), 'atRiskMinor', at_risk, 'currency', a.currency,
                        'providerId', (select p.provider_id from tekil.payment p where p.operation_id = increase.operation_id)))],
                    '00000000-0000-0000-0000-000000000000')
           from tekil.account a where a.account_id = account;
    end if;
end
$$;
revoke all on function tekil.review_debt from public;

-- Earlier releases opened a case for unspent wallets.
update tekil.debt d set case_due_at = now()
  from tekil.account a
 where a.account_id = d.account_id and d.case_due_at is null
   and exists (select from tekil.provider v where v.payout_merchant_id = a.collection_of);
