-- needs: corrections/correct_withdrawal cases/open_subject_cases settlement/withdrawals/voided_returns withdrawals/note_withdrawal withdrawals/post_withdrawn
-- Takes back what a voided file did to withdrawals, before its lines are deleted. A return is posted back. A final state stays, with
-- a case that closes when another file confirms it.
create or replace function tekil.void_withdrawal_lines(plan tekil.void_plan, posted_by text, instance uuid) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    undone record;
    made tekil.withdrawal;
begin
    perform tekil.open_subject_cases('{withdrawal_contradicted}', '{null}', array[w.withdrawal_id], null, array['file ' || plan.file_id || ' voided'],
                array[jsonb_build_object('withdrawalId', w.withdrawal_id, 'withdrawalStatus', w.status, 'voided', true,
                    'file', (select f.name from tekil.settlement_file f where f.file_id = plan.file_id),
                    'proof', case w.status when 'Completed' then 'unlisted' else 'paid' end, 'providerId', w.provider_id,
                    'providerReference', w.provider_reference, 'amountMinor', w.amount_minor, 'atRiskMinor', w.amount_minor,
                    'currency', w.currency)], instance)
       from tekil.withdrawal w
      where w.withdrawal_id in (
                select l.withdrawal_id from tekil.settlement_consequence c join tekil.withdrawal_line l using (line_id)
                 where c.file_id = plan.file_id and c.line_id = any (plan.lines) and c.outcome = 'withdrawn'
                   and not exists (select from tekil.withdrawal_line o where o.withdrawal_id = l.withdrawal_id and o.line_id <> all (plan.lines))
                union all
                select (v.w).withdrawal_id from tekil.voided_returns(plan) v where (v.w).decline_code = 'returned');
    for undone in select * from tekil.voided_returns(plan) loop
        update tekil.withdrawal w set returned_at = null, return_code = null, is_returned_by_file = false, version = w.version + 1
         where w.withdrawal_id = (undone.w).withdrawal_id returning * into made;
        perform tekil.post_withdrawn(made, gen_random_uuid(), 'withdrawal', undone.amount_minor, posted_by) where undone.amount_minor > 0;
        perform tekil.note_withdrawal(made, case made.status when 'Completed' then 'Completed' end,
            jsonb_build_object('step', 'return_voided', 'by', posted_by), instance, clock_timestamp());
        perform tekil.correct_withdrawal(made.withdrawal_id, posted_by);
    end loop;
end
$$;
revoke all on function tekil.void_withdrawal_lines from public;
