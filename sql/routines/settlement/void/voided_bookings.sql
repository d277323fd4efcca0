-- needs: settlement/void/plan_void
-- The bookings that a void reverses: what operators posted between suspense and clearing for cases that only this file reported.
-- A booked refund stays, with a case, because the merchant has seen it. A payment's chargeback follows its disputes.
create or replace function tekil.voided_bookings(plan tekil.void_plan) returns setof tekil.case_booking
    language sql stable rows 3
    set search_path = pg_catalog
    set jit = off
as $$
    select b.* from tekil.case_booking b
     where b.case_id = any ((plan).cases) and b.refund_id is null and (b.kind = 'adjustment' or b.operation_id is null)
     order by b.movement, b.sequence
$$;
revoke all on function tekil.voided_bookings(tekil.void_plan) from public;
