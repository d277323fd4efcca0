-- needs: cases/open_subject_cases
-- Opens the case of an account's debt, or adds an increase to it.
create or replace function tekil.open_debt_case(account bigint, amount_minor bigint, transaction_id uuid, payment uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    owed bigint;
begin
    update tekil.debt d set case_due_at = null where d.account_id = account returning d.owed_minor into owed;
    perform tekil.open_subject_cases('{debt}', '{null}', array[md5('debt ' || account)::uuid], null, array[transaction_id::text],
                array[jsonb_strip_nulls(jsonb_build_object('accountId', account, 'operationId', payment, 'amountMinor', amount_minor,
                    'atRiskMinor', owed, 'currency', a.currency,
                    'providerId', (select p.provider_id from tekil.payment p where p.operation_id = payment)))],
                '00000000-0000-0000-0000-000000000000')
       from tekil.account a where a.account_id = account;
end
$$;
revoke all on function tekil.open_debt_case from public;
