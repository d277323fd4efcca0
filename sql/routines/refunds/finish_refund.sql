-- needs: operations/close_operations refunds/tell_refund cost/post_extra_refund ledger/post_effects ledger/reversal_effect ledger/release_effect ledger/system_account disputes/follow_chargebacks evidence/close_contradictions bookings/review_cases
-- A refund's finish: writes the decided state, and for a final one the payment's sums, the reservation and the reversal.
-- The caller holds the record. Without an instance, operators or a settlement file have decided it.
create or replace function tekil.finish_refund(decided tekil.finish_row, posted_by text, instance uuid, moment timestamptz,
    out response_status smallint, out response_body text)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    is_final constant boolean := decided.becomes in ('Completed', 'Failed');
    outcome constant text := replace(decided.outcome, 'captured', 'refunded');
    facts constant jsonb := case when instance is null then jsonb_build_object('step', 'resolved', 'by', posted_by, 'cause', decided.code)
        else jsonb_strip_nulls(jsonb_build_object('step', case when decided.asked then 'inquiry' else 'answer' end, 'proof', outcome,
            'code', decided.code, 'attempt', decided.attempt, 'httpStatus', decided.http_status, 'providerReference', decided.reference)) end;
    paid tekil.payment;
    refund tekil.refund;
begin
    select * into paid from tekil.payment p
     where p.operation_id = (select r.operation_id from tekil.refund r where r.refund_id = decided.operation_id) for no key update;
    update tekil.refund r
       set status = decided.becomes, decline_code = case when outcome = 'declined' then coalesce(decided.code, 'declined') end,
           failure_code = case when decided.becomes = 'Failed' then case outcome when 'expired' then 'not_sent'
                              when 'refused' then 'provider_refused' when 'declined' then null else 'not_refunded' end end,
           unknown_reason = case when decided.becomes = 'Unknown' and (outcome in ('unknown', 'not_found') or r.status <> 'Unknown')
                                 then coalesce(decided.code, 'no_answer') else r.unknown_reason end,
           provider_reference = coalesce(decided.reference, r.provider_reference),
           version = r.version + (decided.becomes <> r.status)::int, updated_at = moment, completed_at = case when is_final then moment end
     where r.refund_id = decided.operation_id
    returning * into strict refund;
    if decided.becomes = decided.was then
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
        select paid.merchant_id, paid.idempotency_key, paid.operation_id, 'refund', instance,
               jsonb_build_object('refundId', refund.refund_id, 'status', refund.status) || facts, moment
         where outcome <> 'left';
        return;
    end if;
    insert into tekil.refund_state_change (refund_id, version, from_status, to_status, cause, instance_id, at)
    values (refund.refund_id, refund.version, decided.was, refund.status, coalesce(decided.code, outcome), instance, moment);
    if is_final then
        update tekil.payment p
           set refund_held_minor = p.refund_held_minor - refund.amount_minor,
               refunded_minor = p.refunded_minor + case refund.status when 'Completed' then refund.amount_minor else 0 end,
               version = p.version + 1, updated_at = moment
         where p.operation_id = paid.operation_id and refund.charge_reference is null;
        if refund.charge_reference is not null then
            perform tekil.post_extra_refund(refund.refund_id, posted_by) where refund.status = 'Completed';
        elsif refund.status = 'Completed' then
            perform tekil.system_account('suspense', refund.currency, null)
               from tekil.account a where a.account_id = paid.account_id and a.status <> 'open';
            perform tekil.post_effects(array(
                select row (refund.refund_id, e.part, e.line, e.account_id, e.amount_minor, e.currency, e.reservation_status)::tekil.effect_row
                  from tekil.reversal_effect(paid.operation_id, refund.amount_minor) e where e.part in ('entry', 'reservation')),
                'reversal', posted_by, moment);
        else
            perform tekil.post_effects(array(select row (e.*)::tekil.effect_row from tekil.release_effect(array[refund.refund_id]) e),
                'reversal', posted_by, moment);
            perform tekil.follow_chargebacks(array[paid.operation_id]); -- one may have come meanwhile
        end if;
        response_status := case refund.status when 'Completed' then 201 else 402 end;
        response_body := tekil.refund_json(refund);
        decided.response_body := response_body;
        perform tekil.close_operations(array[decided], moment);
        insert into tekil.kept_body values (refund.refund_id, moment) on conflict do nothing;
        perform tekil.close_contradictions(array[refund.refund_id]);
        perform tekil.review_cases(array(select c.case_id from tekil.reconciliation_case c where c.operation_id = paid.operation_id));
    end if;
    perform tekil.tell_refund(refund, instance, facts, moment);
end
$$;
revoke all on function tekil.finish_refund from public;
grant execute on function tekil.finish_refund to tekil_engine;
