-- needs: bookings/review_cases cases/open_subject_cases operations/finish_row withdrawals/reported_withdrawal withdrawals/return_withdrawal
-- The provider reports the return of a withdrawal that had ended. If it has paid that twice, only the duplicate may have come back,
-- so the return goes to the case.
create or replace function tekil.observe_return(reported tekil.finish_row, answer text, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    w tekil.withdrawal;
begin
    select * into w from tekil.withdrawal x where x.withdrawal_id = reported.operation_id for no key update;
    if (tekil.reported_withdrawal(w, null, null)).payments <= 1 then
        perform tekil.return_withdrawal(w.withdrawal_id, reported.code, 'engine ' || instance, instance, false);
        return;
    end if;
    perform tekil.open_subject_cases('{withdrawal_contradicted}', '{null}', array[w.withdrawal_id], null,
        array[concat_ws(' ', 'return', reported.reference)],
        array[jsonb_strip_nulls(jsonb_build_object('withdrawalId', w.withdrawal_id, 'withdrawalStatus', w.status, 'proof', 'returned',
            'providerId', w.provider_id, 'providerReference', reported.reference, 'answer', left(answer, 2000),
            'amountMinor', w.amount_minor, 'atRiskMinor', w.amount_minor, 'currency', w.currency))], instance);
    perform tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c
                                      where c.kind = 'withdrawal_contradicted' and c.subject = w.withdrawal_id and c.state = 'open'));
end
$$;
revoke all on function tekil.observe_return from public;
grant execute on function tekil.observe_return to tekil_engine;
