-- needs: bookings/case_report
-- The first charge of a Failed payment, once it is booked. Revisions concern that one; any further charge is a duplicate.
create or replace function tekil.late_charge_minor(id uuid) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce(r.amount_minor, p.amount_minor) from tekil.case_report r join tekil.payment p on p.operation_id = id
             where r.kind = 'late_capture' and r.subject = id and r.currency = p.currency
               and exists (select from tekil.case_booking b where b.case_id = r.case_id) order by r.at, r.truth limit 1);
end
$$;
revoke all on function tekil.late_charge_minor from public;
