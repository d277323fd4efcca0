-- needs: operations/decided_row operations/may_be_under_way operations/end_operations withdrawals/return_withdrawal
-- Completes a withdrawal, or returns it, on the evidence of a settlement file. False: an attempt is open, so it has to wait.
create or replace function tekil.apply_file_outcome(id uuid, is_return boolean, reference text, file bigint, instance uuid) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    posted_by constant text := 'settlement file ' || file;
    decided tekil.finish_row := tekil.decided_row(id, case when is_return then 'Failed' else 'Completed' end);
begin
    if (decided.was in ('Processing', 'Unknown')) is not true then
        perform tekil.return_withdrawal(id, null, posted_by, instance, true) where is_return;
    elsif tekil.may_be_under_way(id, false) then
        return false;
    else
        decided.outcome := case when is_return then 'returned' else 'paid' end;
        decided.code := 'settlement';
        decided.reference := coalesce((select w.provider_reference from tekil.withdrawal w where w.withdrawal_id = id), reference);
        perform tekil.end_operations(array[decided], posted_by, null, clock_timestamp());
        update tekil.withdrawal w set is_returned_by_file = true, return_code = null where w.withdrawal_id = id and is_return;
    end if;
    return true;
end
$$;
revoke all on function tekil.apply_file_outcome from public;
grant execute on function tekil.apply_file_outcome to tekil_engine;
