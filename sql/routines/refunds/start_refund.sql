-- needs: refunds/reserve_netted refunds/refund_refusal refunds/write_refunds posting/post operations/schedule_operation operations/record_changes
-- Starts a refund of a Completed payment, once for each id: its amount is reserved on the collection account and counted
-- against the payment. An operator's refund has no claim yet, and is scheduled here.
-- Outcomes: started | repeated (the same again: nothing moves) | other (the id is used for something else) | no_payment |
-- not_completed | exceeds (more than is left) | insufficient (the collection account has too little, and the refund may
-- not leave a debt).
-- Locks: payment, account. merchant_key is the idempotency key of the merchant who asks; null of an operator.
create or replace function tekil.start_refund(refund_id uuid, operation_id uuid, amount_minor bigint, reason text,
    requested_by text, merchant_key text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    paid tekil.payment;
    made tekil.refund;
    moment timestamptz;
    refusal text;
begin
    select * into paid from tekil.payment p where p.operation_id = start_refund.operation_id for no key update;
    if not found then
        return 'no_payment';
    end if;
    moment := clock_timestamp();
    select * into made from tekil.refund r where r.refund_id = start_refund.refund_id;
    if found then
        return case when (made.operation_id, made.amount_minor, made.merchant_key) is not distinct from
                         (start_refund.operation_id, start_refund.amount_minor, start_refund.merchant_key)
                    then 'repeated' else 'other' end;
    end if;
    if exists (select from tekil.payment p where p.operation_id = start_refund.refund_id)
       or exists (select from tekil.ledger_transaction t where t.transaction_id = start_refund.refund_id) then
        return 'other';
    end if;
    refusal := tekil.refund_refusal(paid, amount_minor, merchant_key is not null);
    if refusal is not null then
        return refusal;
    elsif tekil.post(array[row (refund_id, 'reversal', operation_id, null, null)::tekil.transaction_row],
        array[row (refund_id, 'reservation', null, paid.collection_account_id, -amount_minor, paid.currency, 'Active')::tekil.effect_row],
        moment, true) <> '{}' then
        if not tekil.reserve_netted(refund_id, operation_id, amount_minor, moment) then
            return 'insufficient';
        end if;
    end if;
    perform tekil.record_changes(array(select tekil.write_refunds(array[row (refund_id, 'refund', operation_id, merchant_key, requested_by,
        paid.collection_account_id, amount_minor, paid.currency, reason, null, null, null)::tekil.request_row], '{}', moment)), null, moment);
    perform tekil.schedule_operation(refund_id, paid.collection_account_id, reason) where merchant_key is null;
    return 'started';
end
$$;
revoke all on function tekil.start_refund(uuid, uuid, bigint, text, text, text) from public;
grant execute on function tekil.start_refund(uuid, uuid, bigint, text, text, text) to tekil_engine;
