-- needs: bookings/case_movements
-- Warns that a correction may take the same money twice, may concern another attempt, or that its invoice or reference has been used again.
create or replace function tekil.booking_warnings(c tekil.reconciliation_case) returns jsonb
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = c.operation_id and p.status = 'Completed');
    revision constant bigint := (select sum(m.amount_minor) from tekil.case_movements(c) m where m.movement ~ '^(decline|withdrawal) ');
begin
    return to_jsonb(array_remove(array[
        case when revision < 0 and paid.refunded_minor + paid.refund_held_minor + paid.charged_back_minor > 0
               or c.kind in ('unexpected_refund', 'chargeback') and tekil.moved_minor(paid.operation_id) = 0 then 'taken_twice' end,
        case when revision < 0 and tekil.charge_reference(c.subject, c.facts ->> 'providerReference') <> paid.provider_reference then 'other_reference' end,
        case when revision > 0 and exists (select from tekil.payment o where (o.merchant_id, o.invoice_id, o.payment_type)
                      = (paid.merchant_id, paid.invoice_id, paid.payment_type) and o.created_at > paid.created_at and o.status <> 'Failed')
               or revision < 0 and exists (select from tekil.withdrawal w join tekil.withdrawal o using (merchant_id, reference)
                      where w.withdrawal_id = c.subject and o.withdrawal_id <> c.subject and o.status <> 'Failed') then 'paid_twice' end], null));
end
$$;
revoke all on function tekil.booking_warnings from public;
