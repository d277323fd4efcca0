-- needs: bookings/is_duplicate
-- A charge that fails after its success, such as a direct debit, is reported twice: by an event as a decline, and by
-- a report as a void line. Returns how much of such a movement was already booked through the other report.
create or replace function tekil.booked_elsewhere(payment uuid, m tekil.movement) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    decline constant text := 'decline ' || payment;
    declined bigint;
    voided bigint;
    is_void constant boolean := m.kind = 'reversal' and exists (
        select from tekil.settlement_line l where l.line_id = m.line_id and l.kind = 'void');
begin
    if m.amount_minor >= 0 or not (is_void or m.movement = decline) then
        return 0;
    end if;
    select -sum(b.amount_minor) filter (where b.movement = decline),
           -sum(b.amount_minor) filter (where l.kind = 'void' and not tekil.is_duplicate(payment, l.provider_ref))
      into declined, voided
      from tekil.case_booking b left join tekil.settlement_line l on l.line_id = b.line_id
     where b.operation_id = payment and b.currency = m.currency;
    return least(-m.amount_minor, greatest(0, case when is_void then declined else voided end));
end
$$;
revoke all on function tekil.booked_elsewhere from public;
