-- needs: operations/close_operations operations/outcome_name ledger/post_effects evidence/close_contradictions withdrawals/note_withdrawal withdrawals/withdrawal_effect
-- A withdrawal's finish: writes the decided state, and for a final one the reservation and the entries. The caller holds the record.
-- Without an instance, operators or a settlement file have decided it. One that is returned while it is open fails.
create or replace function tekil.finish_withdrawal(decided tekil.finish_row, posted_by text, instance uuid, moment timestamptz,
    out response_status smallint, out response_body text)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    is_final constant boolean := decided.becomes in ('Completed', 'Failed');
    outcome constant text := tekil.outcome_name('withdrawal', decided.outcome);
    made tekil.withdrawal;
begin
    update tekil.withdrawal w
       set status = decided.becomes, approval = case when w.approval = 'pending' and decided.becomes <> 'Processing' then 'stale' else w.approval end,
           decline_code = case outcome when 'declined' then coalesce(decided.code, 'declined') when 'returned' then outcome end,
           failure_code = case when decided.becomes <> 'Failed' or outcome in ('declined', 'returned') then null
                               when w.approval = 'rejected' then 'rejected'
                               when w.approval = 'expired' then 'approval_expired'
                               when w.sendable_at is null then 'not_approved'
                               when outcome = 'expired' then 'not_sent'
                               when outcome = 'refused' then 'provider_refused' else 'not_paid' end,
           unknown_reason = case when decided.becomes = 'Unknown' and (outcome in ('unknown', 'not_found') or w.status <> 'Unknown')
                                 then coalesce(decided.code, 'no_answer') else w.unknown_reason end,
           provider_reference = coalesce(decided.reference, w.provider_reference),
           returned_at = case outcome when 'returned' then moment end, return_code = case outcome when 'returned' then decided.code end,
           version = w.version + (decided.becomes <> w.status)::int, completed_at = case when is_final then moment end
     where w.withdrawal_id = decided.operation_id
    returning * into strict made;
    if decided.becomes = decided.was then
        return;
    end if;

    if is_final then
        perform tekil.post_effects(tekil.withdrawal_effect(made, made.status = 'Completed'), 'withdrawal', posted_by, moment);
        insert into tekil.withdrawal_posting select made.withdrawal_id, made.withdrawal_id where made.status = 'Completed';
        response_status := case made.status when 'Completed' then 201 else 402 end;
        response_body := tekil.withdrawal_json(made);
        decided.response_body := response_body;
        perform tekil.close_operations(array[decided], moment);
        insert into tekil.kept_body values (made.withdrawal_id, moment) on conflict do nothing;
        perform tekil.close_contradictions(array[made.withdrawal_id]);
    end if;
    perform tekil.note_withdrawal(made, made.status,
        case when instance is null then jsonb_build_object('step', 'resolved', 'by', posted_by, 'cause', decided.code)
             else jsonb_build_object('step', case when decided.asked then 'inquiry' else 'answer' end, 'proof', outcome, 'code', decided.code,
                      'attempt', decided.attempt, 'httpStatus', decided.http_status, 'providerReference', decided.reference) end,
        instance, moment);
end
$$;
revoke all on function tekil.finish_withdrawal from public;
grant execute on function tekil.finish_withdrawal to tekil_engine;
