-- needs: corrections/add_correction withdrawals/withdrawn_minor withdrawals/note_withdrawal
-- Brings a withdrawal's correction in line with the ledger, and notifies the merchant.
create or replace function tekil.correct_withdrawal(id uuid, corrected_by text, announces boolean default true) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    w constant tekil.withdrawal := (select x from tekil.withdrawal x where x.withdrawal_id = id and x.completed_at is not null for no key update);
    moved constant bigint := tekil.withdrawn_minor(id);
begin
    if w.withdrawal_id is null then
        return;
    end if;
    if tekil.add_correction(id, case when w.returned_at is null then w.status else 'Returned' end, w.amount_minor, moved, w.currency, corrected_by,
                            w.returned_at is not null and moved < w.amount_minor) then
        perform tekil.note_withdrawal(w, 'Corrected', null, null, clock_timestamp()) where announces;
    end if;
end
$$;
revoke all on function tekil.correct_withdrawal from public;
