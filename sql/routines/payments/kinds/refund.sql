-- A refund's own part of the accept and the finish.

-- Why a locked payment cannot be refunded by this amount, or null: not_completed | exceeds. The same holds for operators.
create or replace function tekil.refund_refusal(paid tekil.payment, amount_minor bigint, by_merchant boolean) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    perform from tekil.reconciliation_case c where c.operation_id = paid.operation_id;
    return case when paid.status <> 'Completed' then 'not_completed'
                when (amount_minor between 1 and case when found then tekil.refund_room(paid)
                                                      else (tekil.payment_cost(paid)).refundable_minor end) is not true then 'exceeds' end;
end
$$;
grant execute on function tekil.refund_refusal to tekil_engine;

-- The amount of a full refund: what tekil.refund_refusal would accept now.
create or replace function tekil.refundable(payment uuid) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select least(tekil.refund_room(p), (tekil.payment_cost(p)).refundable_minor) from tekil.payment p where p.operation_id = payment);
end
$$;
grant execute on function tekil.refundable to tekil_engine;

-- What a payment has left for new refunds once disputes and open cases are deducted. Negative if its open refunds no longer fit.
create or replace function tekil.refund_room(paid tekil.payment) returns bigint
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    open_minor constant bigint := paid.refund_held_minor;
begin
    paid.refund_held_minor := 0;
    paid.charged_back_minor := tekil.charged_back(paid);
    return (tekil.payment_cost(paid)).refundable_minor - open_minor - (
        select coalesce(sum(coalesce(h.wanted_minor, case c.kind when 'unexpected_refund' then c.at_risk_minor else (
                   select -sum(m.amount_minor) from tekil.case_movements(c) m
                    where tekil.holds_money(c.kind) and m.amount_minor < 0 and m.currency = paid.currency) end)), 0)
          from tekil.reconciliation_case c left join tekil.case_hold h on h.case_id = c.case_id and h.account_id = paid.collection_account_id
         where c.operation_id = paid.operation_id and c.resolved_at is null and c.kind <> 'chargeback');
end
$$;
grant execute on function tekil.refund_room to tekil_engine;

-- A refund without an amount takes what is left of its payment at its accept, because another refund may have been
-- accepted since its claim. This writes that amount to each such claim, and returns the amounts by operation id.
-- If nothing is left, the claim keeps its amount and the accept refuses it.
-- The accept follows in the same transaction. So this locks the whole batch, in the accept's order: records, payments.
create or replace function tekil.size_full_refunds(operation_ids uuid[], lease_epochs bigint[], full_refunds uuid[])
    returns jsonb
    language plpgsql strict
    set search_path = pg_catalog
as $$
begin
    perform from tekil.idempotency_record r where r.operation_id = any (operation_ids)
      order by r.merchant_id, r.idempotency_key for no key update;
    perform tekil.lock_payments(operation_ids);

    update tekil.idempotency_record r set amount_minor = rest.amount_minor
      from (select c.operation_id, tekil.refundable(c.payment_id) as amount_minor
              from unnest(operation_ids, lease_epochs) i (id, epoch)
              join tekil.idempotency_record c on c.operation_id = i.id and c.lease_epoch = i.epoch
             where i.id = any (full_refunds) and c.kind = 'refund'
               and not exists (select from tekil.refund f where f.refund_id = i.id) -- a repeated accept keeps its amount
            offset 0) rest
     where r.operation_id = rest.operation_id and rest.amount_minor > 0 and rest.amount_minor <> r.amount_minor;

    return (select jsonb_object_agg(r.operation_id, r.amount_minor)
              from tekil.idempotency_record r where r.operation_id = any (full_refunds));
end
$$;
grant execute on function tekil.size_full_refunds to tekil_engine;

-- Reserves a refund that its account could not cover, if it may leave a debt. The account then owes the rest.
-- It runs as the owner, because an engine cannot change a debt.
create or replace function tekil.reserve_netted(refund uuid, payment uuid, amount_minor bigint, moment timestamptz) returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = payment);
begin
    if not tekil.may_leave_debt(refund, payment) or amount_minor > greatest(paid.amount_minor, paid.captured_minor) then
        return false;
    end if;
    perform from tekil.account a where a.account_id = paid.collection_account_id and a.posting_mode <> 'plain' for update;
    perform tekil.note_debt_causes(
        tekil.advance(paid.collection_account_id, amount_minor, moment, 'refund ' || refund, payment, true),
        array[tekil.debt_movement_of(paid.collection_account_id, refund, -amount_minor),
              tekil.debt_movement_of(paid.collection_account_id, payment, -amount_minor)]);
    if tekil.post(array[row (refund, 'reversal', payment, null, null)::tekil.transaction_row],
                  array[row (refund, 'reservation', null, paid.collection_account_id, -amount_minor, paid.currency, 'Active')::tekil.effect_row],
                  moment, true) <> '{}' then
        raise exception 'account % changed meanwhile', paid.collection_account_id using errcode = '40001';
    end if;
    return true;
end
$$;
grant execute on function tekil.reserve_netted to tekil_engine;

-- Whether a refund goes ahead although its account cannot cover it, which then owes the rest. That is so if the provider
-- nets it from the merchant's next payout, or if it is a reversal that operators have approved.
create or replace function tekil.may_leave_debt(refund uuid, payment uuid) returns boolean
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    return tekil.is_netted(payment) or exists (
        select from tekil.action_request q
          join tekil.payment p on p.operation_id = q.operation_id
          join tekil.account a on a.account_id = p.collection_account_id
         where q.refund_id = refund and q.operation_id = payment and q.kind = 'reverse_payment'
           and q.state in ('approved', 'executing', 'unknown') and a.status = 'open');
end
$$;
grant execute on function tekil.may_leave_debt to tekil_engine;

-- Whether the provider pays this payment's refunds from the merchant's next payout, so that its account need not cover them.
-- The same holds for a purchase from a wallet, whose top-up such a merchant has already received.
create or replace function tekil.is_netted(payment uuid) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (select from tekil.payment p join tekil.provider v using (provider_id) join tekil.account a on a.account_id = p.collection_account_id
                    where p.operation_id = payment and a.status = 'open'
                      and exists (select from tekil.provider o where o.payout_merchant_id = a.collection_of
                                     and (o.provider_id = v.provider_id or v.kind = 'internal')))
$$;
grant execute on function tekil.is_netted to tekil_engine;

-- Writes the new refunds among the requests, and counts them against their payments. One with a verdict of tekil.post is Failed.
create or replace function tekil.write_refunds(requests tekil.request_row[], verdicts jsonb, moment timestamptz) returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.refund (refund_id, operation_id, merchant_id, merchant_key, provider_id, account_id, amount_minor, currency, reason,
        requested_by, status, decline_code, created_at, updated_at, completed_at, metadata)
    select q.operation_id, q.payment_id, p.merchant_id, q.merchant_key, p.provider_id, q.account_id, q.amount_minor, p.currency, q.description,
           q.requested_by, coalesce(v.status, 'Processing'), v.code, moment, moment, v.at, q.metadata
      from unnest(requests) q join tekil.payment p on p.operation_id = q.payment_id
      left join (values ('Failed', 'insufficient_funds', moment)) v (status, code, at) on verdicts ? q.operation_id::text
     where q.kind = 'refund';
    return query
    with held as (
        update tekil.payment p
           set refund_held_minor = p.refund_held_minor + case f.status when 'Failed' then 0 else f.amount_minor end,
               message_sequence = p.message_sequence + 1, version = p.version + (f.status <> 'Failed')::int, updated_at = moment
          from unnest(requests) q join tekil.refund f on f.refund_id = q.operation_id
         where p.operation_id = q.payment_id
        returning tekil.refund_change(f, (select u.exponent from tekil.currency u where u.code = f.currency),
            p.idempotency_key, p.message_sequence, 'Processing', f.decline_code, case f.status
            when 'Failed' then '{"step":"declined","code":"insufficient_funds"}' else jsonb_build_object('step', 'started', 'by', f.requested_by) end) as change)
    select (h.change).* from held h;
end
$$;
grant execute on function tekil.write_refunds to tekil_engine;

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
grant execute on function tekil.start_refund(uuid, uuid, bigint, text, text, text) to tekil_engine;

-- The refunds' row update in tekil.end_operations: their states, and their payments' sums. An outcome that changes no state is only an event.
create or replace function tekil.end_refunds(decided tekil.finish_row[], posted_by text, instance uuid, moment timestamptz)
    returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query
    with changed as (
        update tekil.refund r
           set status = d.becomes, decline_code = c.decline_code, failure_code = c.failure_code,
               unknown_reason = coalesce(c.unknown_reason, r.unknown_reason), provider_reference = coalesce(d.reference, r.provider_reference),
               version = r.version + (d.becomes <> r.status)::int, updated_at = moment, completed_at = case when c.is_final then moment end
          from unnest(decided) d, tekil.outcome_codes(d, posted_by, instance) c
         where r.refund_id = d.operation_id and d.kind = 'refund'
        returning r as refund, r.*, d.was, d.outcome, c.cause, c.facts, (select u.exponent from tekil.currency u where u.code = r.currency) as digits,
                  case when c.is_final and r.charge_reference is null then r.amount_minor else 0 end as freed),
    summed as (
        update tekil.payment p
           set refund_held_minor = p.refund_held_minor - f.freed,
               refunded_minor = p.refunded_minor + case f.status when 'Completed' then f.freed else 0 end,
               message_sequence = p.message_sequence + (f.charge_reference is null)::int, version = p.version + (f.freed > 0)::int,
               updated_at = case when f.freed > 0 then moment else p.updated_at end
          from changed f where p.operation_id = f.operation_id and f.status <> f.was
        returning tekil.refund_change(f.refund, f.digits, p.idempotency_key, p.message_sequence, f.was, f.cause, f.facts) as change)
    select (s.change).* from summed s
    union all
    select 'Refund', f.refund_id, f.operation_id, null, null, null, null, null, null, null, null, f.merchant_id, p.idempotency_key, null,
           jsonb_build_object('refundId', f.refund_id, 'status', f.status) || f.facts
      from changed f join tekil.payment p on p.operation_id = f.operation_id where f.status = f.was and f.outcome <> 'left';
end
$$;
grant execute on function tekil.end_refunds to tekil_engine;

-- A refund's new state for tekil.record_changes, with the next message of its payment. The refund of an extra charge has no message,
-- because the merchant never had that money.
create or replace function tekil.refund_change(f tekil.refund, digits int, payment_key text, sequence int, was text, cause text, facts jsonb)
    returns tekil.change_row
    language sql stable
return row ('Refund', f.refund_id, f.operation_id, was, f.status, f.version, cause, null, case when f.charge_reference is null then sequence end,
    case when f.reversed_at is not null then 'Failed' when f.status = 'Processing' then 'Requested' else f.status end, tekil.refund_text(f, digits),
    f.merchant_id, payment_key, f.merchant_key, jsonb_strip_nulls(jsonb_build_object('refundId', f.refund_id, 'status', f.status,
        'amountMinor', f.amount_minor, 'chargeReference', f.charge_reference)) || facts)::tekil.change_row;
grant execute on function tekil.refund_change to tekil_engine;

-- Records a change that operators made to a refund. The caller holds its payment.
create or replace function tekil.tell_refund(told tekil.refund, instance uuid, facts jsonb, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    change tekil.change_row[];
begin
    update tekil.payment p set message_sequence = p.message_sequence + (told.charge_reference is null)::int
      from tekil.currency u where p.operation_id = told.operation_id and u.code = told.currency
    returning array[tekil.refund_change(told, u.exponent, p.idempotency_key, p.message_sequence, null, null, facts)] into change;
    perform tekil.record_changes(change, instance, moment);
end
$$;
grant execute on function tekil.tell_refund to tekil_engine;

-- Whether the provider may have made a refund of this payment that Tekil has no record of.
create or replace function tekil.may_be_refunded(payment uuid) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (select from tekil.action_request q
                    where q.operation_id = payment and q.refund_id is not null and q.facts ? 'restored'
                      and not exists (select from tekil.refund r where r.refund_id = q.refund_id))
        or exists (select from tekil.reconciliation_case c
                    where c.operation_id = payment and c.state = 'open'
                      and (c.kind in ('unexpected_refund', 'refund_in_doubt') or c.kind = 'commits_lost' and c.facts ? 'refundId'))
$$;

-- The JSON that a merchant gets for a refund, given its currency's exponent. Statements over a batch inline it.
create or replace function tekil.refund_text(r tekil.refund, digits int) returns text
    language sql stable
return '{"refundId":"' || r.refund_id::text || '","operationId":"' || r.operation_id::text || '","status":"' || r.status
    || '","amount":"' || tekil.amount_text(r.amount_minor, digits) || '","currency":"' || r.currency
    || '","providerReference":' || coalesce(to_json(r.provider_reference)::text, 'null')
    || case when r.reason is not null then ',"reason":' || to_json(r.reason)::text else '' end
    || case when r.decline_code is not null then ',"declineCode":' || to_json(r.decline_code)::text else '' end
    || case when r.failure_code is not null then ',"failureCode":' || to_json(r.failure_code)::text else '' end
    || case when r.status = 'Failed' then ',"retry":"new-key"' else '' end
    || coalesce(',"reversedAt":"' || tekil.utc_text(r.reversed_at) || '"', '')
    || coalesce(',"metadata":' || r.metadata, '')
    || ',"createdAt":"' || tekil.utc_text(r.created_at)
    || '","completedAt":' || coalesce('"' || tekil.utc_text(r.completed_at) || '"', 'null') || '}';
grant execute on function tekil.refund_text to tekil_engine;

-- tekil.refund_text for one refund.
create or replace function tekil.refund_json(r tekil.refund) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select tekil.refund_text(r, c.exponent) from tekil.currency c where c.code = r.currency);
end
$$;
grant execute on function tekil.refund_json to tekil_engine;

-- A refund's JSON, also while it is only claimed.
create or replace function tekil.refund_body(id uuid) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select coalesce((select tekil.refund_json(f) from tekil.refund f where f.refund_id = id),
                            (select tekil.refund_json(jsonb_populate_record(null::tekil.refund, to_jsonb(r)
                                        || jsonb_build_object('refund_id', id, 'operation_id', r.payment_id, 'reason', r.description)))
                               from tekil.idempotency_record r where r.operation_id = id and r.kind = 'refund')));
end
$$;
grant execute on function tekil.refund_body to tekil_engine;
