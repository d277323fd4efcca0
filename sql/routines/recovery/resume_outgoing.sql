-- needs: people/text_problem
-- Ends the pause of withdrawals and merchants' refunds. The caller has checked the right to do so, and writes the audit row.
-- Outcomes: done | no_change | text_missing | text_invalid.
create or replace function tekil.resume_outgoing(reason text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    problem constant text := tekil.text_problem(reason, 2000, true);
begin
    if problem is not null then
        return problem;
    end if;
    delete from tekil.outgoing_pause;
    return case when found then 'done' else 'no_change' end;
end
$$;
revoke all on function tekil.resume_outgoing(text) from public;
