-- Operators who dismiss a report as wrong dismiss only that report. Another one with the same claim opens a new case.
create or replace function tekil.forget_dismissed(kinds text[], subjects uuid[], truths text[], told jsonb[]) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    update tekil.reconciliation_case_fact f set truth = f.truth || ', dismissed with case ' || f.case_id
      from unnest(kinds, subjects, truths, told) i (kind, subject, truth, facts)
     where (f.kind, f.subject, f.truth) = (i.kind, i.subject, i.truth) and f.is_voided and f.facts -> 'answer' is distinct from i.facts -> 'answer';
end
$$;
revoke all on function tekil.forget_dismissed from public;
grant execute on function tekil.forget_dismissed to tekil_engine;
