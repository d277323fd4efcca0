-- The action refund_charge returns an extra charge to the customer, from suspense.

-- The effect of refund_charge: an open case is posted to suspense, and its first unrefunded charge is refunded from there.
create or replace function tekil.preview_charge_refund(object_id text, amount_minor bigint) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look := tekil.preview_booking(object_id, null);
    booking constant jsonb := case when look.code is null then look.effect end;
    posted constant jsonb := coalesce(booking -> 'entries', '[]');
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = look.operation_id);
    charge record;
begin
    if look.code = 'no_such_object' then
        return look;
    end if;
    select * into charge from tekil.extra_charges(paid) x
     where x.case_id::text = look.object_id and x.status = 'due' order by x.obstacle nulls first, x.reported_at, x.reference limit 1;
    look.code := case when not found or look.facts ->> 'state' = 'open' and booking is null then 'object_state'
                      when charge.obstacle is not null then charge.obstacle
                      when amount_minor <> charge.amount_minor then 'amount_invalid' end;
    if look.code is not null then
        return look;
    end if;
    look.amount_minor := charge.amount_minor;
    look.currency := charge.currency;
    look.effect := jsonb_build_object('caseKind', look.facts -> 'kind', 'booking', booking,
        'entries', posted || (tekil.effect_json(tekil.extra_refund_entries(charge.amount_minor, charge.currency,
                                                                           jsonb_array_length(posted))) -> 'entries'),
        'providerCall', jsonb_build_object('call', 'refund', 'amountMinor', charge.amount_minor, 'currency', charge.currency,
            'provider', (select v.name from tekil.provider v where v.provider_id = paid.provider_id),
            'chargeReference', charge.reference, 'paymentReference', case paid.status when 'Completed' then paid.provider_reference end));
    look.warnings := to_jsonb(array_remove(array[
        case when tekil.may_be_refunded(paid.operation_id) then 'possibly_refunded' end,
        case when paid.refunded_minor + paid.refund_held_minor + paid.charged_back_minor > 0 then 'payment_returned_too' end,
        case when paid.status = 'Completed' and exists (select from tekil.provider v where v.provider_id = paid.provider_id and v.kind = 'generic')
             then 'charge_not_named' end], null));
    return look;
end
$$;

-- The entries of an extra charge's refund, for previews. They follow the first `after_line` lines of an effect.
create or replace function tekil.extra_refund_entries(amount_minor bigint, currency text, after_line int) returns tekil.effect_preview[]
    language sql immutable
    set search_path = pg_catalog
as $$
    select array[row (null, 'entry', after_line + 1, null, -amount_minor, currency, null, '{"purpose":"suspense"}')::tekil.effect_preview,
                 row (null, 'entry', after_line + 2, null, amount_minor, currency, null, '{"purpose":"clearing"}')::tekil.effect_preview]
$$;

-- Starts an approved refund_charge under the request's refund id. The payment and its merchant's balance do not change.
create or replace function tekil.run_charge_refund(held tekil.action_request, posted_by text) returns tekil.action_run
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp();
    booking tekil.action_request := held;
    made tekil.refund;
begin
    booking.effect := held.effect -> 'booking';
    if jsonb_typeof(booking.effect) = 'object' then
        if (tekil.run_booking(booking, posted_by)).state <> 'executed' then
            return row ('stale', 'object_state', '{}')::tekil.action_run;
        end if;
    end if;
    insert into tekil.refund (refund_id, operation_id, merchant_id, provider_id, account_id, amount_minor, currency, reason,
        requested_by, status, charge_reference, created_at, updated_at)
    select held.refund_id, p.operation_id, p.merchant_id, p.provider_id, tekil.system_account('suspense', held.currency, null),
           held.amount_minor, held.currency, held.reason_code, posted_by, 'Processing',
           held.effect #>> '{providerCall,chargeReference}', moment, moment
      from tekil.payment p where p.operation_id = held.operation_id
    returning * into made;
    perform tekil.schedule_operation(made.refund_id, made.account_id, made.reason);
    perform tekil.tell_refund(made, null, jsonb_build_object('step', 'started', 'by', posted_by), moment);
    return row ('executing', null, '{}')::tekil.action_run;
end
$$;

-- Posts the Completed refund of an extra charge, from suspense to clearing. The caller holds the payment and the refund.
create or replace function tekil.post_extra_refund(id uuid, posted_by text) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    refund tekil.refund;
begin
    select * into strict refund from tekil.refund r where r.refund_id = id and r.status = 'Completed' and r.charge_reference is not null;
    if tekil.post_transfer(id, 'adjustment', refund.account_id, tekil.system_account('clearing', refund.currency, refund.provider_id),
                           refund.amount_minor, posted_by, refund.operation_id) <> 'done' then
        raise exception 'the refund of an extra charge cannot be posted' using errcode = 'P0001';
    end if;
    insert into tekil.case_booking (provider_id, movement, sequence, case_id, request_id, transaction_id, kind, operation_id,
        refund_id, reference, amount_minor, currency)
    select refund.provider_id, 'extra refund ' || id, 1, q.object_id::bigint, q.request_id, id, 'adjustment', refund.operation_id,
           id, refund.provider_reference, -refund.amount_minor, refund.currency
      from tekil.action_request q where q.refund_id = id;
    perform tekil.review_refunds_due(refund.operation_id);
end
$$;
grant execute on function tekil.post_extra_refund(uuid, text) to tekil_engine;
