-- needs: refunds/may_be_refunded cost/extra_charges cost/extra_refund_entries bookings/preview_booking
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
revoke all on function tekil.preview_charge_refund(text, bigint) from public;
