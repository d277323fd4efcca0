-- needs: cost/post_extra_refund ledger/post_effects ledger/reversal_effect ledger/release_effect ledger/system_account refunds/refund_json disputes/follow_chargebacks evidence/close_contradictions bookings/review_cases
-- Writes what a refund's end moves: the payment's sums, the reservation, and of a Completed one the reversal's entries; a
-- merchant's record gets the answer that repeats get. The caller holds record, payment and refund.
create or replace function tekil.write_refund_end(ended tekil.refund, posted_by text, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.payment p
       set refund_held_minor = p.refund_held_minor - ended.amount_minor,
           refunded_minor = p.refunded_minor + case ended.status when 'Completed' then ended.amount_minor else 0 end,
           version = p.version + 1, updated_at = moment
     where p.operation_id = ended.operation_id and ended.charge_reference is null;
    if ended.charge_reference is not null then
        perform tekil.post_extra_refund(ended.refund_id, posted_by) where ended.status = 'Completed';
    elsif ended.status = 'Completed' then
        if exists (select from tekil.payment p join tekil.account a on a.account_id = p.account_id
                    where p.operation_id = ended.operation_id and a.status <> 'open') then
            perform tekil.system_account('suspense', ended.currency, null);
        end if;
        perform tekil.post_effects(array(
            select row (ended.refund_id, e.part, e.line, e.account_id, e.amount_minor, e.currency,
                        e.reservation_status)::tekil.effect_row
              from tekil.reversal_effect(ended.operation_id, ended.amount_minor) e where e.part in ('entry', 'reservation')),
            'reversal', posted_by, moment);
    else
        perform tekil.post_effects(array(
            select row (e.*)::tekil.effect_row from tekil.release_effect(array[ended.refund_id]) e), 'reversal', posted_by,
            moment);
        -- A chargeback may have come meanwhile.
        perform tekil.follow_chargebacks(array[ended.operation_id]);
    end if;
    update tekil.idempotency_record r
       set status = ended.status, completed_at = moment, lease_epoch = r.lease_epoch + 1,
           response_status = case ended.status when 'Completed' then 201 else 402 end,
           response_body = tekil.refund_json(ended)
     where r.operation_id = ended.refund_id;
    perform tekil.close_contradictions(array[ended.refund_id]);
    perform tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c where c.operation_id = ended.operation_id));
end
$$;
revoke all on function tekil.write_refund_end(tekil.refund, text, timestamptz) from public;
grant execute on function tekil.write_refund_end(tekil.refund, text, timestamptz) to tekil_engine;
