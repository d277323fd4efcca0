-- needs: settlement/void/plan_void
-- The bookings that a void reverses: what operators posted between suspense and clearing for cases that only this file reported.
-- A booked refund stays, with a case, because the merchant has seen it. A payment's chargeback follows its disputes. A booking that a
-- later case has reversed already is left alone.
create or replace function tekil.voided_bookings(plan tekil.void_plan) returns setof tekil.case_booking
    language sql stable rows 3
    set search_path = pg_catalog
    set jit = off
as $$
    with own as (select b as booking, sum(b.amount_minor) over (partition by b.provider_id, b.movement, b.currency) as total_minor
                   from tekil.case_booking b
                  where b.case_id = any ((plan).cases) and b.refund_id is null and (b.kind = 'adjustment' or b.operation_id is null))
    select (o.booking).* from own o
     where abs(o.total_minor) <= sign(o.total_minor) * (
               select sum(x.amount_minor) from tekil.case_booking x
                where (x.provider_id, x.movement, x.currency) = ((o.booking).provider_id, (o.booking).movement, (o.booking).currency))
       and o.total_minor <> 0
     order by (o.booking).movement, (o.booking).sequence
$$;
revoke all on function tekil.voided_bookings(tekil.void_plan) from public;
