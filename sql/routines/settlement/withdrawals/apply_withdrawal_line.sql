-- needs: operations/decided_row operations/may_be_under_way settlement/withdrawals/withdrawal_verdict withdrawals/finish_withdrawal withdrawals/return_withdrawal
-- Completes or returns a withdrawal on a line's evidence, judged again under the caller's locks. Returns the verdict.
create or replace function tekil.apply_withdrawal_line(line bigint, instance uuid) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    l constant tekil.settlement_line := (select x from tekil.settlement_line x where x.line_id = line);
    verdict constant text := tekil.withdrawal_verdict(l);
    posted_by constant text := 'settlement file ' || l.file_id;
    decided tekil.finish_row := tekil.decided_row(l.withdrawal_id, case verdict when 'withdrawn' then 'Completed' else 'Failed' end);
begin
    if verdict not in ('withdrawn', 'returned') then
        return verdict;
    elsif (decided.was in ('Processing', 'Unknown')) is not true then
        perform tekil.return_withdrawal(l.withdrawal_id, null, posted_by, instance, line);
    elsif tekil.may_be_under_way(l.withdrawal_id, false) then
        return 'wait';
    else
        decided.outcome := case verdict when 'withdrawn' then 'paid' else verdict end;
        decided.code := 'settlement';
        decided.reference := coalesce((select w.provider_reference from tekil.withdrawal w where w.withdrawal_id = l.withdrawal_id), l.provider_ref);
        perform tekil.finish_withdrawal(decided, posted_by, null, clock_timestamp());
        update tekil.withdrawal w set return_line_id = line, return_code = null where w.withdrawal_id = l.withdrawal_id and verdict = 'returned';
    end if;
    return verdict;
end
$$;
revoke all on function tekil.apply_withdrawal_line from public;
grant execute on function tekil.apply_withdrawal_line to tekil_engine;
