-- needs: operations/decided_row operations/may_be_under_way withdrawals/finish_withdrawal
-- Ends an Unknown withdrawal on evidence that the engine has not seen itself. Outcomes: done | not_unknown | send_under_way.
create or replace function tekil.end_unknown_withdrawal(id uuid, is_paid boolean, cause text, posted_by text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    decided tekil.finish_row := tekil.decided_row(id, case when is_paid then 'Completed' else 'Failed' end);
begin
    if (decided.kind, decided.was) is distinct from ('withdrawal', 'Unknown') then
        return 'not_unknown';
    end if;
    if tekil.may_be_under_way(id, not is_paid) then
        return 'send_under_way';
    end if;
    decided.outcome := case when is_paid then 'paid' else 'not_paid' end;
    decided.code := cause;
    perform tekil.finish_withdrawal(decided, posted_by, null, clock_timestamp());
    return 'done';
end
$$;
revoke all on function tekil.end_unknown_withdrawal from public;
