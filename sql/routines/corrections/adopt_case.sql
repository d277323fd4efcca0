-- needs: corrections/correct_case holds/follow_hold
-- For the upgrade: an open case of an earlier release gets its hold, and a booked one its correction, without a message.
create or replace function tekil.adopt_case(of_case bigint) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.correct_case(of_case, 'upgrade', false) where exists (select from tekil.case_booking b where b.case_id = of_case);
    perform tekil.review_holds(array[of_case]);
end
$$;
revoke all on function tekil.adopt_case from public;
