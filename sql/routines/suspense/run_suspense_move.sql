-- needs: holds/review_holds cost/review_refunds_due corrections/correct_case actions/action_run debts/post_or_owe suspense/assign_suspense ledger/system_account
-- Posts an approved move_suspense under the request's id.
create or replace function tekil.run_suspense_move(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    accounts constant bigint[] := array(
        select coalesce((e ->> 'accountId')::bigint, tekil.system_account(e ->> 'purpose', held.currency, null))
          from jsonb_array_elements(held.effect -> 'entries') e order by (e ->> 'amountMinor')::bigint);
begin
    perform tekil.post_or_owe(held.request_id, 'suspense', accounts[1], accounts[2], held.amount_minor, posted_by, held.operation_id,
                              held.operation_id);
    perform tekil.assign_suspense(e, held.object_id::bigint, e.amount_minor, '{}')
       from tekil.ledger_entry e join tekil.account a using (account_id)
      where e.transaction_id = held.request_id and a.purpose = 'suspense';
    perform tekil.correct_case(held.object_id::bigint, posted_by);
    perform tekil.review_refunds_due(held.operation_id);
    perform tekil.review_holds(array(select c.case_id from tekil.reconciliation_case c where c.operation_id = held.operation_id));
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_suspense_move(tekil.action_request, text) from public;
