-- needs: cost/extra_charges
-- The warning for an action that resolves a case and leaves its customer without the refund of an extra charge.
create or replace function tekil.owed_warning(c tekil.reconciliation_case, code text) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select case when exists (select from tekil.payment p, tekil.extra_charges(p) x
                              where p.operation_id = (c).operation_id and x.case_id = (c).case_id and x.status = 'due')
                then jsonb_build_array(code) else '[]' end
$$;
revoke all on function tekil.owed_warning(tekil.reconciliation_case, text) from public;
