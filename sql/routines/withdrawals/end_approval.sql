-- needs: holds/send_obstacle operations/decided_row operations/end_operations
-- Ends a withdrawal's wait: approved | rejected | expired | stale. The caller holds its request.
-- Without approval it fails at once, unless a restore may have lost its approval and its attempt. Then it can no longer be sent,
-- and recovery asks the provider before the money is released.
create or replace function tekil.end_approval(id uuid, verdict text, is_restored boolean) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    decided tekil.finish_row := tekil.decided_row(id, 'Failed');
    moment constant timestamptz := clock_timestamp();
    made tekil.withdrawal;
begin
    update tekil.withdrawal w set approval = verdict, sendable_at = case verdict when 'approved' then moment end, version = w.version + 1
     where w.withdrawal_id = id and w.approval = 'pending'
    returning * into made;
    if not found then
        return;
    end if;
    perform tekil.note_withdrawal(made, null, jsonb_build_object('step', verdict,
        'code', case verdict when 'stale' then tekil.send_obstacle('withdrawal', id) end), null, moment);
    if verdict = 'approved' or is_restored or exists (select from tekil.provider_attempt a where a.operation_id = id)
       or made.created_at < pg_postmaster_start_time() and (select v.can_inquiry from tekil.provider v where v.provider_id = made.provider_id) then
        update tekil.idempotency_record r set locked_until = moment where r.operation_id = id and r.lease_holder is null;
    else
        decided.outcome := 'not_paid';
        decided.code := verdict;
        perform tekil.end_operations(array[decided], 'request ' || id, null, moment);
    end if;
end
$$;
revoke all on function tekil.end_approval from public;
