-- needs: cost/payment_cost ledger/reserve operations/schedule_operation refunds/tell_refund
-- Starts a refund of a Completed payment, once for each id: its amount is reserved on the collection account and counted
-- against the payment. An operator's refund is scheduled here; a merchant's has its claim.
-- Outcomes: started | repeated (the same again: nothing moves) | other (the id is used for something else) | no_payment |
-- not_completed | exceeds (more than is left) | insufficient (the collection account has too little).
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
    if paid.status <> 'Completed' then
        return 'not_completed';
    end if;
    if start_refund.amount_minor is null or start_refund.amount_minor <= 0
       or start_refund.amount_minor > (tekil.payment_cost(paid)).refundable_minor
          -- A merchant cannot see a panel refund that awaits booking. Operators get a warning instead.
          - coalesce((select c.at_risk_minor from tekil.reconciliation_case c
                       where start_refund.merchant_key is not null and c.kind = 'unexpected_refund' and c.state = 'open'
                         and c.subject = paid.operation_id), 0) then
        return 'exceeds';
    end if;
    if not tekil.reserve(paid.collection_account_id, start_refund.refund_id, start_refund.amount_minor) then
        return 'insufficient';
    end if;
    insert into tekil.stored_reservation (operation_id, holder, account_id, amount_minor, currency, status, created_at, expires_at)
    values (start_refund.refund_id, 'refund', paid.collection_account_id, start_refund.amount_minor, paid.currency, 'Active', moment,
            moment + interval '24 hours');
    update tekil.payment p
       set refund_held_minor = p.refund_held_minor + start_refund.amount_minor, version = p.version + 1, updated_at = moment
     where p.operation_id = start_refund.operation_id;
    insert into tekil.refund (refund_id, operation_id, merchant_id, merchant_key, provider_id, account_id, amount_minor,
        currency, reason, requested_by, status, created_at, updated_at, metadata)
    values (start_refund.refund_id, paid.operation_id, paid.merchant_id, start_refund.merchant_key, paid.provider_id,
            paid.collection_account_id, start_refund.amount_minor, paid.currency, start_refund.reason,
            start_refund.requested_by, 'Processing', moment, moment,
            (select r.metadata from tekil.idempotency_record r where r.operation_id = start_refund.refund_id))
    returning * into made;
    perform tekil.schedule_operation(made.refund_id, made.account_id, made.reason) where made.merchant_key is null;
    perform tekil.tell_refund(made, null, jsonb_build_object('step', 'started', 'by', start_refund.requested_by), moment);
    return 'started';
end
$$;
revoke all on function tekil.start_refund(uuid, uuid, bigint, text, text, text) from public;
grant execute on function tekil.start_refund(uuid, uuid, bigint, text, text, text) to tekil_engine;
