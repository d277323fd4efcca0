-- needs: refunds/tell_refund disputes/follow_chargebacks settlement/matching/name_by_reference settlement/matching/match_lines
-- Updates the payment and its refunds for a posted provider refund or refund failure, and notifies the merchant.
-- No provider is called, and stored responses stay as they are. The caller holds the payment.
create or replace function tekil.record_booked_refund(c tekil.reconciliation_case, m tekil.movement, debit bigint, posted_by text)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    refund tekil.refund;
    lines bigint[];
begin
    update tekil.payment p set refunded_minor = p.refunded_minor - m.amount_minor,
           charged_back_minor = least(p.charged_back_minor,
                                      coalesce(p.captured_minor, p.amount_minor) - p.refund_held_minor - p.refunded_minor + m.amount_minor),
           version = p.version + 1, updated_at = moment
     where p.operation_id = c.operation_id
       and not exists (select from tekil.refund r where r.refund_id = m.refund_id and r.charge_reference is not null);
    if m.kind = 'refund_failure' then
        update tekil.refund r set reversed_at = moment, updated_at = moment where r.refund_id = m.refund_id returning * into refund;
        perform tekil.follow_chargebacks(array[c.operation_id]);
        perform tekil.tell_refund(refund, null, jsonb_build_object('step', 'reversed', 'by', posted_by), moment);
        return;
    end if;
    insert into tekil.refund (refund_id, operation_id, merchant_id, provider_id, account_id, amount_minor, currency, requested_by,
        status, provider_reference, case_id, created_at, updated_at, completed_at)
    select m.refund_id, p.operation_id, p.merchant_id, p.provider_id, debit, -m.amount_minor, p.currency, posted_by, 'Completed',
           m.reference, c.case_id, moment, moment, moment
      from tekil.payment p where p.operation_id = c.operation_id
    returning * into refund;
    insert into tekil.refund_state_change (refund_id, version, from_status, to_status, cause, at)
    values (refund.refund_id, 1, 'Processing', 'Completed', posted_by, moment);
    perform tekil.tell_refund(refund, null, jsonb_build_object('step', 'booked', 'by', posted_by), moment);

    -- Its settlement line must not be left over to prove another refund.
    update tekil.settlement_line l set refund_id = refund.refund_id where l.line_id = m.line_id;
    lines := array(select l.line_id from tekil.settlement_line l
                    where l.payment_id = c.operation_id and l.kind in ('refund', 'void') and l.amount_minor = m.amount_minor
                      and not exists (select from tekil.settlement_match x where x.line_id = l.line_id)
                      and not exists (select from tekil.case_booking b where b.operation_id = c.operation_id and b.line_id = l.line_id)
                   union
                   select l.line_id from tekil.settlement_line l
                    where l.payment_id is null and l.kind = 'refund' and l.provider_id = c.provider_id and l.currency = m.currency
                      and l.amount_minor = m.amount_minor and l.provider_ref = m.reference
                   order by 1);
    perform tekil.name_by_reference(c.provider_id, lines);
    perform tekil.match_lines(lines, true);
end
$$;
revoke all on function tekil.record_booked_refund(tekil.reconciliation_case, tekil.movement, bigint, text) from public;
