-- How many postings operators have booked for a payment and its refunds, or for a withdrawal.
create or replace function tekil.booking_count(id uuid) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select count(*) from tekil.case_booking b where b.operation_id = id)
         + (select count(*) from tekil.withdrawal_posting p where p.withdrawal_id = id and p.transaction_id <> id);
end
$$;
revoke all on function tekil.booking_count from public;
grant execute on function tekil.booking_count to tekil_engine;
