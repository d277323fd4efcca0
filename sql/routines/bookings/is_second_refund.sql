-- needs: bookings/case_report bookings/is_denial bookings/refund_reference
-- Whether a report that contradicts a refund is about a further payment of it: one beside the Completed refund, or under another reference
-- than its first late payment. A file may have references of its own, so that of a line counts only if it is the refund's, or if the line
-- was booked alone: operators can then dismiss the later report.
create or replace function tekil.is_second_refund(f tekil.refund, reported text, report jsonb) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (
        with paid as (
            select * from tekil.case_report o
             where o.kind = 'refund_contradicted' and o.subject = f.operation_id and o.refund_id = f.refund_id and not tekil.is_denial(o.facts))
        select case
            when report ->> 'kind' = 'refund_reversal' then false
            when tekil.is_denial(report) and (f.status = 'Completed' and reported = f.provider_reference
                                              or not exists (select from paid o where o.reference = reported)) then false
            when f.status = 'Completed' and f.reversed_at is null then true
            when exists (select from tekil.case_booking b
                          where b.operation_id = f.operation_id and b.movement = concat_ws(' ', 'second refund', f.refund_id, reported)) then true
            else (not report ? 'lineId' or reported = f.provider_reference) and reported <> (
                select o.reference from paid o
                 where (o.at < f.reversed_at) is not true and (o.line_id is null or o.reference = f.provider_reference
                       or reported is distinct from f.provider_reference
                          and not exists (select from paid e where e.case_id = o.case_id and e.line_id is null)
                          and (select tekil.refund_reference(l) from tekil.settlement_line l where l.line_id = o.line_id) is not null)
                 order by o.at limit 1) end is true);
end
$$;
revoke all on function tekil.is_second_refund from public;
