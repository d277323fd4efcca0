-- needs: cases/open_subject_cases corrections/correct_withdrawal bookings/review_cases withdrawals/note_withdrawal withdrawals/post_withdrawn withdrawals/withdrawn_minor
-- The bank has returned a withdrawal that had ended: reverses what is posted for it, once. A Failed one only keeps the date, which explains a late report that it was paid.
create or replace function tekil.return_withdrawal(id uuid, code text, posted_by text, instance uuid, by_file boolean default false)
    returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    made tekil.withdrawal;
    posted bigint;
begin
    update tekil.withdrawal w set returned_at = moment, return_code = left(code, 64), is_returned_by_file = by_file, version = w.version + 1
     where w.withdrawal_id = id and w.completed_at is not null and w.returned_at is null
    returning * into made;
    if not found then
        update tekil.withdrawal w set is_returned_by_file = false where w.withdrawal_id = id and w.is_returned_by_file and not by_file;
        return;
    end if;
    posted := least(tekil.withdrawn_minor(id), made.amount_minor);
    perform tekil.post_withdrawn(made, gen_random_uuid(), 'withdrawal_return', -posted, posted_by) where posted > 0;
    perform tekil.note_withdrawal(made, case made.status when 'Completed' then 'Returned' end,
        jsonb_build_object('step', 'returned', 'code', made.return_code, 'by', posted_by), instance, moment);
    perform tekil.correct_withdrawal(id, posted_by);
    -- More was booked than has come back. Unless a file lists the larger amount, operators decide which report is right.
    perform tekil.open_subject_cases('{withdrawal_mismatch}', '{null}', array[id], null, array['return ' || made.version],
                array[jsonb_build_object('withdrawalId', id, 'withdrawalStatus', made.status, 'kind', 'withdrawal_return', 'providerId', made.provider_id,
                    'amountMinor', made.amount_minor, 'expectedMinor', posted + rest, 'atRiskMinor', rest, 'currency', made.currency)], instance)
       from tekil.withdrawn_minor(id) rest where rest > 0;
    perform tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c
                                      where c.kind in ('withdrawal_mismatch', 'withdrawal_contradicted') and c.subject = id and c.state = 'open'));
end
$$;
revoke all on function tekil.return_withdrawal from public;
grant execute on function tekil.return_withdrawal to tekil_engine;
