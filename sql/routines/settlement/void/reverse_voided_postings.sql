-- needs: corrections/correct_case settlement/void/voided_bookings debts/post_or_owe posting/post
-- Reverses the postings and bookings of a void's plan. The postings move only system accounts, so their sums are posted.
create or replace function tekil.reverse_voided_postings(plan tekil.void_plan, request uuid, posted_by text) returns void
    language plpgsql
    set search_path = pg_catalog
    set plan_cache_mode = force_custom_plan
    set jit = off
as $$
declare
    effects constant tekil.effect_row[] := array(
        select row (md5('void ' || request || e.currency)::uuid, 'entry', row_number() over (partition by e.currency order by e.account_id),
                    e.account_id, -sum(e.amount_minor), e.currency, null)::tekil.effect_row
          from unnest(plan.postings) t (transaction_id) join tekil.ledger_entry e using (transaction_id)
         group by e.currency, e.account_id having sum(e.amount_minor) <> 0);
    booking tekil.case_booking;
    id uuid;
begin
    insert into tekil.voided_posting select t, request from unnest(plan.postings) t;
    if cardinality(effects) > 0 then
        perform from tekil.account a where a.purpose = 'clearing' and a.account_id in (select e.account_id from unnest(effects) e)
          order by a.account_id for no key update; -- first, as in tekil.post_clearing
        perform tekil.post(array(select distinct row (e.operation_id, 'void', null, 'file ' || plan.file_id, posted_by)::tekil.transaction_row
                                   from unnest(effects) e), effects, clock_timestamp());
    end if;
    for booking in select * from tekil.voided_bookings(plan) loop
        id := gen_random_uuid();
        perform tekil.post_or_owe(id, booking.kind, min(e.account_id) filter (where e.amount_minor > 0),
                    min(e.account_id) filter (where e.amount_minor < 0), abs(booking.amount_minor), posted_by, booking.operation_id)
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
