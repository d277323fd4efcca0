-- needs: corrections/correct_case settlement/void/voided_bookings debts/post_or_owe clearing/posting/reverse_settlement
-- Reverses the postings and bookings of a void's plan.
create or replace function tekil.reverse_voided_postings(plan tekil.void_plan, request uuid, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    booking tekil.case_booking;
    id uuid;
begin
    perform tekil.reverse_settlement(plan.postings, request, 'file ' || plan.file_id, posted_by);
    for booking in select * from tekil.voided_bookings(plan) loop
        id := gen_random_uuid();
        perform tekil.post_or_owe(id, booking.kind, min(e.account_id) filter (where e.amount_minor > 0),
                    min(e.account_id) filter (where e.amount_minor < 0), abs(booking.amount_minor), posted_by, booking.operation_id,
                    coalesce(booking.refund_id, booking.operation_id,
                             (select c.subject from tekil.reconciliation_case c where c.case_id = booking.case_id)))
           from tekil.ledger_entry e where e.transaction_id = booking.transaction_id;
        booking.sequence := (select max(b.sequence) + 1 from tekil.case_booking b
                              where b.provider_id = booking.provider_id and b.movement = booking.movement);
        booking.request_id := request;
        booking.transaction_id := id;
        booking.amount_minor := -booking.amount_minor;
        insert into tekil.case_booking select booking.*;
    end loop;
    perform tekil.correct_case(c.id, posted_by) from unnest(plan.cases) c (id) where exists (select from tekil.case_booking b where b.case_id = c.id);
end
$$;
revoke all on function tekil.reverse_voided_postings(tekil.void_plan, uuid, text) from public;
