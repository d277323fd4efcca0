-- needs: bookings/is_duplicate withdrawals/withdrawal_payments withdrawals/withdrawn_minor
-- Whether the ledger has a further execution of an operation under this reference.
create or replace function tekil.is_booked_duplicate(owner_id uuid, id uuid, reported text) returns boolean
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return (select sum(b.amount_minor) < 0 from tekil.case_booking b left join tekil.refund f using (refund_id)
             where b.operation_id = owner_id and b.movement = concat_ws(' ', 'second refund', id, reported) and f.reversed_at is null) is true
        or tekil.is_duplicate(id, reported) and exists (
               select from tekil.case_report r join tekil.case_booking b using (case_id)
                where r.kind in ('duplicate_charge', 'late_capture') and r.subject = id and r.reference = tekil.charge_reference(id, reported))
        or tekil.withdrawn_minor(id) > 0 and exists (select from tekil.withdrawal w, tekil.withdrawal_payments(w, null, null) p
                                                      where w.withdrawal_id = id and p.reference = reported and not p.is_main);
end
$$;
revoke all on function tekil.is_booked_duplicate from public;
grant execute on function tekil.is_booked_duplicate to tekil_engine;
