-- needs: actions/action_run ledger/write_off_effect ledger/system_account posting/post settlement/payouts/payout_standing debts/change_debt
-- Posts what will not come as a loss, or takes a loss back that was none, and ends its case. What has not arrived is looked for further
-- on: what comes yet is more than is expected then.
create or replace function tekil.run_write_off(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    found tekil.reconciliation_case;
begin
    select * into found from tekil.reconciliation_case c where c.case_id = held.object_id::bigint;
    update tekil.clearing_payout c set is_due = true where c.payout_id = found.subject and c.merchant_id is not null;
    perform tekil.system_account(e.facts ->> 'purpose', e.currency, case e.facts ->> 'purpose' when 'clearing' then found.provider_id end)
       from tekil.write_off_effect(found.case_id) e;
    perform tekil.post(array[row (md5('write-off ' || found.case_id)::uuid, 'write_off', null, null, posted_by)::tekil.transaction_row], array(
        select row (e.operation_id, e.part, e.line, e.account_id, e.amount_minor, e.currency, null)::tekil.effect_row
          from tekil.write_off_effect(found.case_id) e), moment);
    if found.kind = 'debt' and not exists (select from tekil.ledger_entry e
                                            where e.transaction_id = md5('write-off ' || found.case_id)::uuid
                                              and e.amount_minor = held.amount_minor) then
        raise exception 'the wallets that cover this debt changed meanwhile' using errcode = '40001';
    end if;
    perform tekil.change_debt((found.facts ->> 'accountId')::bigint, 'written_off', -held.amount_minor,
                              md5('write-off ' || found.case_id)::uuid, null) where found.kind = 'debt';
    update tekil.payout p set written_off_minor = s.awaited_minor
      from tekil.payout_standing s where s.payout_id = p.payout_id and p.payout_id = found.subject;
    update tekil.reconciliation_case c set written_off_minor = case found.kind when 'missing_charge' then held.amount_minor else 0 end
     where c.kind = 'missing_charge' and c.operation_id = found.operation_id
       and (c.case_id = found.case_id or found.kind = 'charge_found');
    update tekil.reconciliation_case c set state = 'resolved', resolved_at = moment where c.case_id = found.case_id;
    return row ('executed', null, '{}')::tekil.action_run;
end
$$;
revoke all on function tekil.run_write_off(tekil.action_request, text) from public;
