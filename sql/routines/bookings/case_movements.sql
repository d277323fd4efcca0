-- needs: bookings/booked_elsewhere cost/payment_cost bookings/charge_movements bookings/refund_movements bookings/panel_refund_movements bookings/withdrawal_movement
-- What the ledger lacks of the provider's movements in a case: each movement's total, less what was booked under its key.
-- An amount of zero is fully booked. No row: the case has no difference, or its payment must be resolved first.
-- The lines of a canceled basket list whole items, but the provider returns only what refunds have left of the payment.
create or replace function tekil.case_movements(c tekil.reconciliation_case) returns setof tekil.movement
    language plpgsql stable
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan -- one import may open hundreds of cases in a statement
    set enable_seqscan = off
    set jit = off
as $$
declare
    paid tekil.payment;
    movements tekil.movement[];
    m tekil.movement;
    booked bigint;
    cancellations bigint[] := '{}';
    unrefunded bigint;
begin
    select * into paid from tekil.payment p where p.operation_id = c.operation_id;
    if paid.status in ('Processing', 'Unknown') then
        return;
    elsif c.kind in ('withdrawal_mismatch', 'withdrawal_contradicted') then
        return query select * from tekil.withdrawal_movement(c);
        return;
    elsif c.kind = 'unexpected_withdrawal' then
        movements := array(select row (r.truth, 'adjustment', l.amount_minor, l.currency, null, l.provider_ref, l.line_id)::tekil.movement
                             from tekil.case_report r join tekil.settlement_line l using (line_id)
                            where r.case_id = c.case_id and l.withdrawal_id is null);
    elsif c.kind in ('refund_mismatch', 'refund_contradicted', 'missing_refund') then
        movements := array(select tekil.refund_movements(c));
    elsif c.kind <> 'unexpected_refund' then
        movements := array(select tekil.charge_movements(c, paid));
    -- The refund of a Failed payment only cancels its late capture, unless that was booked or there is none.
    elsif paid.status is distinct from 'Failed' or exists (select from tekil.case_booking b where b.operation_id = c.operation_id)
          or not exists (select from tekil.case_report r where r.kind = 'late_capture' and r.subject = c.operation_id) then
        movements := array(select tekil.panel_refund_movements(c));
        cancellations := array(
            select x.line_id from unnest(movements) x join tekil.settlement_line l on l.line_id = x.line_id
             where x.kind = 'reversal' and l.kind = 'void' and l.other_refs ? 'itemRemainder'
               and paid.status = 'Completed' and x.currency = paid.currency);
        unrefunded := (select k.charged_minor - k.refunded_minor from tekil.payment_cost(paid) k where cancellations <> '{}');
    end if;
    for m in select * from (select distinct on (x.movement, x.currency) * from unnest(movements) x
                             where x.amount_minor is not null and x.currency is not null
                             order by x.movement, x.currency, x.line_id) d
              order by (d.line_id = any (cancellations)) is true, d.movement, d.currency
    loop
        -- Cases of different kinds may report one refund.
        if m.kind = 'reversal' then
            m.movement := coalesce((
                select b.movement from tekil.case_booking b
                 where b.provider_id = c.provider_id and b.reference = m.reference and b.amount_minor < 0 and b.movement ~ 'refund '
                   and b.operation_id = coalesce(c.operation_id, b.operation_id) order by b.movement limit 1), m.movement);
        end if;
        -- Two lines are two movements, even where a provider reuses a reference.
        if exists (select from tekil.case_booking b
                    where b.provider_id = c.provider_id and b.movement = m.movement and b.line_id <> m.line_id) then
            m.movement := m.movement || ' line ' || m.line_id;
        end if;
        select sum(b.amount_minor) into booked from tekil.case_booking b
         where b.provider_id = c.provider_id and b.movement = m.movement and b.currency = m.currency;
        if booked is not null or m.amount_minor <> 0 then
            m.amount_minor := m.amount_minor - coalesce(booked, 0);
            if m.line_id = any (cancellations) then
                m.amount_minor := least(0, greatest(m.amount_minor, -unrefunded));
            elsif paid.operation_id is not null then
                m.amount_minor := m.amount_minor + tekil.booked_elsewhere(paid.operation_id, m);
            end if;
            unrefunded := unrefunded + case m.kind when 'reversal' then m.amount_minor else 0 end;
            return next m;
        end if;
    end loop;
end
$$;
revoke all on function tekil.case_movements(tekil.reconciliation_case) from public;
