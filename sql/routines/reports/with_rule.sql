-- needs: reports/report_row reports/rules
-- Completes a report from tekil.report_rule. There is no default rule.
create or replace function tekil.with_rule(judged tekil.report_row) returns tekil.report_row
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    select u.verdict, u.case_kind, u.applies_to into judged.verdict, judged.case_kind, judged.applies_to
      from tekil.report_rule u where (u.kind, u.state, u.report) = (judged.kind, judged.state, judged.report);
    if not found then
        raise exception 'no rule for the report % about a % in state %', judged.report, judged.kind, judged.state using errcode = 'P0001';
    end if;
    return judged;
end
$$;
revoke all on function tekil.with_rule from public;
grant execute on function tekil.with_rule to tekil_engine;
