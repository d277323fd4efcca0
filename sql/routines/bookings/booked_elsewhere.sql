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
           -sum(b.amount_minor) filter (where v.is_void and r.reversed_at is null and not tekil.is_duplicate(payment, v.reference))
      into declined, voided
      from tekil.case_booking b
      left join tekil.refund r on r.refund_id = b.refund_id
      -- A voided file loses its lines, but its bookings and their facts stay.
      left join lateral (
          select true, l.provider_ref from tekil.settlement_line l where l.line_id = b.line_id and l.kind = 'void'
          union all
          select true, f.facts ->> 'providerReference' from tekil.reconciliation_case_fact f
           where f.case_id = b.case_id and f.is_voided and f.facts @> jsonb_build_object('kind', 'void', 'lineId', b.line_id)
          limit 1) v (is_void, reference) on true
     where b.operation_id = payment and b.currency = m.currency;
    return least(-m.amount_minor, greatest(0, case when is_void then declined else voided end));
end
$$;
revoke all on function tekil.booked_elsewhere from public;
