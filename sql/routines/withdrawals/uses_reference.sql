-- needs: withdrawals/withdrawn_minor
-- Whether a withdrawal keeps others from using its reference. A Failed one does if it was paid after all, or a case says so.
create or replace function tekil.uses_reference(w tekil.withdrawal) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return w.status <> 'Failed' or tekil.withdrawn_minor(w.withdrawal_id) >= (case when w.returned_at is null then 1 else w.amount_minor end) or exists (
        select from tekil.reconciliation_case c
         where c.kind in ('withdrawal_contradicted', 'withdrawal_mismatch') and c.subject = w.withdrawal_id and c.state = 'open');
end
$$;
revoke all on function tekil.uses_reference from public;
grant execute on function tekil.uses_reference to tekil_engine;
