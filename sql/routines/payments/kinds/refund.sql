-- A refund's own part of the accept and the finish.
--
-- A payment's refunds never exceed it. Under the payment's lock, the accept adds a refund to refund_held_minor, where
-- it stays while it is Processing or Unknown. The finish moves it to refunded_minor, or frees it. Disputes and open
-- cases lower what is left too.
--
-- The money is reserved on the account that the payment credited. A refund that this account cannot cover is declined,
-- unless it may leave a debt.

-- Why a locked payment cannot be refunded by this amount, or null: not_completed | exceeds.
create or replace function tekil.refund_refusal(paid tekil.payment, amount_minor bigint, by_merchant boolean)
    returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    left_minor bigint;
begin
    if paid.status <> 'Completed' then
        return 'not_completed';
    end if;
    perform from tekil.reconciliation_case c where c.operation_id = paid.operation_id;
    left_minor := case when found then tekil.refund_room(paid) else (tekil.payment_cost(paid)).refundable_minor end;
    return case when (amount_minor between 1 and left_minor) is not true then 'exceeds' end;
end
$$;
grant execute on function tekil.refund_refusal to tekil_engine;

-- The amount of a full refund: what tekil.refund_refusal would accept now.
create or replace function tekil.refundable(payment uuid) returns bigint
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select least(tekil.refund_room(p), (tekil.payment_cost(p)).refundable_minor)
              from tekil.payment p where p.operation_id = payment);
end
$$;
grant execute on function tekil.refundable to tekil_engine;

-- What a payment has left for new refunds once disputes and open cases are deducted. Negative if its open refunds no
-- longer fit.
create or replace function tekil.refund_room(paid tekil.payment) returns bigint
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    open_minor constant bigint := paid.refund_held_minor;
    doubted_minor numeric;
begin
    select coalesce(sum(coalesce(h.wanted_minor, case c.kind when 'unexpected_refund' then c.at_risk_minor else (
               select -sum(m.amount_minor) from tekil.case_movements(c) m
                where tekil.holds_money(c.kind) and m.amount_minor < 0 and m.currency = paid.currency) end)), 0)
      into doubted_minor
      from tekil.reconciliation_case c
      left join tekil.case_hold h on h.case_id = c.case_id and h.account_id = paid.collection_account_id
     where c.operation_id = paid.operation_id and c.resolved_at is null and c.kind <> 'chargeback';

    -- Disputes count in full here, also where open refunds have left them less.
    paid.refund_held_minor := 0;
    paid.charged_back_minor := tekil.charged_back(paid);
    return (tekil.payment_cost(paid)).refundable_minor - open_minor - doubted_minor;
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
               and not exists (select from tekil.refund f where f.refund_id = i.id) -- a repeat keeps its amount
            offset 0) rest
     where r.operation_id = rest.operation_id and rest.amount_minor > 0 and rest.amount_minor <> r.amount_minor;

    return (select jsonb_object_agg(r.operation_id, r.amount_minor)
              from tekil.idempotency_record r where r.operation_id = any (full_refunds));
end
$$;
grant execute on function tekil.size_full_refunds to tekil_engine;

-- Reserves a refund that its account could not cover, if it may leave a debt. The account then owes the rest.
-- It runs as the owner, because an engine cannot change a debt.
create or replace function tekil.reserve_netted(refund uuid, payment uuid, amount_minor bigint, moment timestamptz)
    returns boolean
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    paid constant tekil.payment := (select p from tekil.payment p where p.operation_id = payment);
begin
    if not tekil.may_leave_debt(refund, payment) or amount_minor > greatest(paid.amount_minor, paid.captured_minor) then
        return false;
    end if;
    perform from tekil.account a where a.account_id = paid.collection_account_id and a.posting_mode <> 'plain'
        for update;
    perform tekil.note_debt_causes(
        tekil.advance(paid.collection_account_id, amount_minor, moment, 'refund ' || refund, payment, true),
        array[tekil.debt_movement_of(paid.collection_account_id, refund, -amount_minor),
              tekil.debt_movement_of(paid.collection_account_id, payment, -amount_minor)]);
    if tekil.post(
           array[tekil.transaction_row(transaction_id => refund, kind => 'reversal', payment_id => payment)],
           array[tekil.effect_row(operation_id => refund, part => 'reservation', reservation_status => 'Active',
                                  account_id => paid.collection_account_id, amount_minor => -amount_minor,
                                  currency => paid.currency)],
           moment, may_decline => true) <> '{}' then
        raise exception 'account % changed meanwhile', paid.collection_account_id using errcode = '40001';
    end if;
    return true;
end
$$;
grant execute on function tekil.reserve_netted to tekil_engine;

-- Whether a refund goes ahead although its account cannot cover it. That is so if the provider nets it from the
-- merchant's next payout, or if it is a reversal that operators have approved.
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

-- Whether the provider pays this payment's refunds from the merchant's next payout, so that its account need not cover
-- them. The same holds for a purchase from a wallet, whose top-up such a merchant has already received.
create or replace function tekil.is_netted(payment uuid) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select exists (
        select from tekil.payment p
          join tekil.provider v using (provider_id)
          join tekil.account a on a.account_id = p.collection_account_id
         where p.operation_id = payment and a.status = 'open'
           and exists (select from tekil.provider o
                        where o.payout_merchant_id = a.collection_of
                          and (o.provider_id = v.provider_id or v.kind = 'internal')))
$$;
grant execute on function tekil.is_netted to tekil_engine;

-- Writes the refunds among the requests, and counts them against their payments. One with a verdict is Failed.
create or replace function tekil.write_refunds(requests tekil.request_row[], verdicts jsonb, moment timestamptz)
    returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    insert into tekil.refund (
           refund_id, operation_id, merchant_id, merchant_key, requested_by, provider_id, account_id,
           amount_minor, currency, reason, metadata, created_at, updated_at,
           status, decline_code, completed_at)
    select q.operation_id, q.payment_id, p.merchant_id, q.merchant_key, q.requested_by, p.provider_id, q.account_id,
           q.amount_minor, p.currency, q.description, q.metadata, moment, moment,
           coalesce(declined.status, 'Processing'), declined.code, declined.at
      from unnest(requests) q
      join tekil.payment p on p.operation_id = q.payment_id
      left join (values ('Failed', 'insufficient_funds', moment)) declined (status, code, at)
        on verdicts ? q.operation_id::text
     where q.kind = 'refund';

    return query
    with held as (
        update tekil.payment p
           set refund_held_minor = p.refund_held_minor + case f.status when 'Failed' then 0 else f.amount_minor end,
               message_sequence = p.message_sequence + 1, version = p.version + (f.status <> 'Failed')::int,
               updated_at = moment
          from unnest(requests) q join tekil.refund f on f.refund_id = q.operation_id
         where p.operation_id = q.payment_id
        returning tekil.refund_change(f,
            digits => (select u.exponent from tekil.currency u where u.code = f.currency),
            payment_key => p.idempotency_key, sequence => p.message_sequence, was => 'Processing',
            cause => f.decline_code,
            facts => case f.status when 'Failed' then '{"step":"declined","code":"insufficient_funds"}'
                                   else jsonb_build_object('step', 'started', 'by', f.requested_by) end) as change)
    select (h.change).* from held h;
end
$$;
grant execute on function tekil.write_refunds to tekil_engine;

-- Starts an operator's refund of the payment operation_id, once for each id. Outcomes: started | repeated (the same
-- again, so nothing moves) | other (the id is used for something else), or a refusal of tekil.accept_unclaimed.
create or replace function tekil.start_refund(refund_id uuid, operation_id uuid, amount_minor bigint, reason text,
    requested_by text, merchant_key text) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    made tekil.refund;
begin
    perform from tekil.payment p where p.operation_id = operation_id for no key update; -- a repeat waits here
    if not found then
        return 'no_payment';
    end if;

    select * into made from tekil.refund r where r.refund_id = refund_id;
    if found then
        return case when (made.operation_id, made.amount_minor, made.merchant_key)
                         is not distinct from (operation_id, amount_minor, merchant_key)
                    then 'repeated' else 'other' end;
    elsif exists (select from tekil.payment p where p.operation_id = refund_id)
       or exists (select from tekil.ledger_transaction t where t.transaction_id = refund_id) then
        return 'other';
    end if;

    return coalesce(tekil.accept_unclaimed(instance => null, request => tekil.request_row(
        operation_id => refund_id, kind => 'refund', payment_id => operation_id, merchant_key => merchant_key,
        requested_by => requested_by, amount_minor => amount_minor, description => reason)), 'started');
end
$$;
grant execute on function tekil.start_refund(uuid, uuid, bigint, text, text, text) to tekil_engine;

-- The refunds' row update in tekil.end_operations: their states, and their payments' sums.
create or replace function tekil.end_refunds(decided tekil.finish_row[], posted_by text, instance uuid,
    moment timestamptz) returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query
    with changed as (
        update tekil.refund r
           set status = d.becomes, decline_code = c.decline_code, failure_code = c.failure_code,
               unknown_reason = coalesce(c.unknown_reason, r.unknown_reason),
               provider_reference = coalesce(d.reference, r.provider_reference),
               version = r.version + (d.becomes <> r.status)::int,
               updated_at = moment, completed_at = case when c.is_final then moment end
          from unnest(decided) d, tekil.outcome_codes(d, posted_by, instance) c
         where r.refund_id = d.operation_id and d.kind = 'refund'
        returning r as refund, r.*, d.was, d.outcome, c.cause, c.facts,
                  (select u.exponent from tekil.currency u where u.code = r.currency) as digits,
                  -- The refund of an extra charge was never counted against its payment.
                  case when c.is_final and r.charge_reference is null then r.amount_minor else 0 end as freed),
    summed as (
        update tekil.payment p
           set refund_held_minor = p.refund_held_minor - f.freed,
               refunded_minor = p.refunded_minor + case f.status when 'Completed' then f.freed else 0 end,
               message_sequence = p.message_sequence + (f.charge_reference is null)::int,
               version = p.version + (f.freed > 0)::int,
               updated_at = case when f.freed > 0 then moment else p.updated_at end
          from changed f where p.operation_id = f.operation_id and f.status <> f.was
        returning tekil.refund_change(f.refund, f.digits, p.idempotency_key, p.message_sequence, f.was, f.cause,
                                      f.facts) as change)
    select (c.change).*
      from (select s.change from summed s
            union all
            -- An outcome that changes no state is only an event.
            select tekil.change_row(
                       subject => 'Refund', id => f.refund_id, owner_id => f.operation_id,
                       merchant_id => f.merchant_id, owner_key => p.idempotency_key,
                       facts => jsonb_build_object('refundId', f.refund_id, 'status', f.status) || f.facts)
              from changed f join tekil.payment p on p.operation_id = f.operation_id
             where f.status = f.was and f.outcome <> 'left'
            offset 0) c;
end
$$;
grant execute on function tekil.end_refunds to tekil_engine;

-- A refund's new state for tekil.record_changes, with the next message of its payment. The refund of an extra charge
-- has no message, because the merchant never had that money.
create or replace function tekil.refund_change(f tekil.refund, digits int, payment_key text, sequence int, was text,
    cause text, facts jsonb) returns tekil.change_row
    language sql stable
return tekil.change_row(
    subject => 'Refund', id => f.refund_id, owner_id => f.operation_id, was => was, becomes => f.status,
    version => f.version, cause => cause, sequence => case when f.charge_reference is null then sequence end,
    message => case when f.reversed_at is not null then 'Failed'
                    when f.status = 'Processing' then 'Requested'
                    else f.status end,
    body => tekil.refund_text(f, digits), merchant_id => f.merchant_id, owner_key => payment_key,
    own_key => f.merchant_key,
    facts => jsonb_strip_nulls(jsonb_build_object(
                 'refundId', f.refund_id, 'status', f.status, 'amountMinor', f.amount_minor,
                 'chargeReference', f.charge_reference)) || facts);
grant execute on function tekil.refund_change to tekil_engine;

-- Records a change that operators made to a refund. The caller holds its payment.
create or replace function tekil.tell_refund(told tekil.refund, instance uuid, facts jsonb, moment timestamptz)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    change tekil.change_row[];
begin
    update tekil.payment p set message_sequence = p.message_sequence + (told.charge_reference is null)::int
      from tekil.currency u where p.operation_id = told.operation_id and u.code = told.currency
    returning array[tekil.refund_change(told, u.exponent, p.idempotency_key, p.message_sequence, null, null, facts)]
         into change;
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
                      and (c.kind in ('unexpected_refund', 'refund_in_doubt')
                           or c.kind = 'commits_lost' and c.facts ? 'refundId'))
$$;

-- The JSON that a merchant gets for a refund, given its currency's exponent. Statements over a batch inline it.
create or replace function tekil.refund_text(r tekil.refund, digits int) returns text
    language sql stable
return '{"refundId":"' || r.refund_id::text || '","operationId":"' || r.operation_id::text
    || '","status":"' || r.status || '","amount":"' || tekil.amount_text(r.amount_minor, digits)
    || '","currency":"' || r.currency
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
    return coalesce(
        (select tekil.refund_json(f) from tekil.refund f where f.refund_id = id),
        (select tekil.refund_json(jsonb_populate_record(null::tekil.refund, to_jsonb(r) || jsonb_build_object(
                    'refund_id', id, 'operation_id', r.payment_id, 'reason', r.description)))
           from tekil.idempotency_record r where r.operation_id = id and r.kind = 'refund'));
end
$$;
grant execute on function tekil.refund_body to tekil_engine;
