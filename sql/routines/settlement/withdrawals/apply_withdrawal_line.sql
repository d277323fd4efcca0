-- needs: settlement/withdrawals/withdrawal_verdict withdrawals/apply_file_outcome
-- Completes or returns a withdrawal on a line's evidence, judged again under the caller's locks. Returns the verdict.
create or replace function tekil.apply_withdrawal_line(line bigint, instance uuid) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    l constant tekil.settlement_line := (select x from tekil.settlement_line x where x.line_id = line);
    verdict constant text := tekil.withdrawal_verdict(l);
begin
    return case when verdict not in ('withdrawn', 'returned') then verdict
                when tekil.apply_file_outcome(l.withdrawal_id, verdict = 'returned', l.provider_ref, l.file_id, instance) then verdict
                else 'wait' end;
end
$$;
revoke all on function tekil.apply_withdrawal_line from public;
grant execute on function tekil.apply_withdrawal_line to tekil_engine;
