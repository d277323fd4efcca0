-- Step 2 of every operation: check it, reserve its money and write its row.
--
-- Money is reserved before the provider is called, so that two operations cannot spend the same funds. It stays
-- reserved until the outcome is known, however long that takes. A payment by card token, and its capture, reserve
-- nothing, because the provider holds that money.
--
-- A claim is accepted only under its current lease epoch, and only if it has no row yet. So an engine that has lost its
-- lease can accept nothing, and an accept whose COMMIT got no reply can be repeated: it finds its earlier result.
--
-- An account that is closed or has too little money declines the operation, and retries of its key get that decline.
-- Any other refusal, such as an invoice that is paid already, deletes the claim and leaves the key unused.
--
-- Locks: records, payments, invoices, accounts, each in key order. Every step keeps this order, so batches do not
-- deadlock. Each kind's own checks and rows are in kinds/. The next step is attempts.sql.

-- Accepts a batch of claims of any kinds. A "payment" is a new charge, authorization or checkout. A "request" is a
-- refund, capture, cancellation or withdrawal; only_payments saves their statements in a batch that has none.
-- `announce` writes the message PaymentRequested. The last four parameters are for accept_fast_path.sql.
-- Outcomes:
--   accepted           it can be sent
--   held               it awaits approval
--   declined           it has ended, with a response
--   duplicate          its invoice or reference is in use; this and a kind's own refusals free the key
--   again              its invoice has just become free, so the engine tries again
--   lost               another engine has its lease
create or replace function tekil.accept_claims(only_payments boolean, operation_ids uuid[], lease_epochs bigint[],
    instance uuid, announce boolean default true, request_bodies text[] default null,
    provider_versions int[] default null, lease interval default null, margin interval default null)
    returns table (operation_id uuid, outcome text, first_operation_id uuid, response_status smallint,
                   response_body text, send_before text, remaining_us bigint, payment_reference text)
    language plpgsql
as $$
#variable_conflict use_column
declare
    moment constant timestamptz := clock_timestamp();
    requests tekil.request_row[];
    batch record;
    payments tekil.accept_row[];
    verdicts jsonb;
    accepted int := 0;
begin
    -- 1. Check the requests against their payments and accounts.
    if not only_payments then
        requests := tekil.check_requests(operation_ids, lease_epochs);
    end if;

    -- 2. Write each payment that gets its invoice, and refuse the others.
    batch := tekil.write_payments(
        case when cardinality(requests) is distinct from cardinality(operation_ids) then operation_ids end,
        lease_epochs, instance, moment, request_bodies, provider_versions, lease, margin);
    payments := coalesce(batch.written, '{}');
    if batch.losers is not null then
        return query
        select d.operation_id, 'duplicate', d.first_operation_id, null::smallint, null, null, null::bigint, null
          from tekil.refuse_duplicates(batch.losers, instance, moment) d;
    end if;

    -- 3. Reserve the money of the whole batch.
    verdicts := tekil.reserve_funds(requests, moment, batch.stages, batch.reservations);

    -- 4. Write the requests, and return the refused ones.
    if cardinality(requests) > 0 then
        return query
        select s.operation_id, s.refusal, s.first_id, null::smallint, null, null, null::bigint, null
          from tekil.start_requests(requests, verdicts, instance) s;
    end if;

    -- 5. End the payments that lack funds, and start the others.
    if verdicts <> '{}' then
        payments := tekil.decline_payments(payments, verdicts, instance, moment);
    end if;
    if batch.stages is not null then
        perform tekil.write_stages(payments);
    end if;
    if batch.stores_attempts then
        perform tekil.store_first_attempts(payments, lease_epochs, request_bodies, provider_versions, instance, moment);
    end if;
    if cardinality(payments) > 0 then
        perform tekil.start_payments(payments, announce, instance, moment);
        return query
        select p.operation_id, 'accepted', null::uuid, null::smallint, null, tekil.utc_text(p.send_before),
               (date_part('epoch', p.send_before - clock_timestamp()) * 1000000)::bigint, null
          from unnest(payments) p where p.decline_code is null;
        get diagnostics accepted = row_count;
    end if;

    -- 6. Read the other outcomes from the stored rows.
    if accepted < cardinality(operation_ids) then
        return query
        select s.operation_id, s.outcome, null::uuid, s.response_status, s.response_body, null, null::bigint,
               s.payment_reference
          from tekil.stored_outcomes(operation_ids, lease_epochs, payments, requests, batch.losers) s;
    end if;
end
$$;
grant execute on function tekil.accept_claims to tekil_engine;

-- Locks a batch's records and payments, and returns its requests that are the caller's and not yet accepted, each with
-- its refusal if it has one. A request without a merchant's key comes here only after lost commits.
create or replace function tekil.check_requests(operation_ids uuid[], lease_epochs bigint[]) returns tekil.request_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform from tekil.idempotency_record r where r.operation_id = any (operation_ids)
      order by r.merchant_id, r.idempotency_key for no key update;
    perform tekil.lock_payments(operation_ids);

    -- The daily limit needs a merchant's withdrawals to be accepted by one batch at a time.
    perform pg_advisory_xact_lock('tekil.withdrawal'::regclass::oid::int, g.merchant_id::int),
            case when g.needs_default then tekil.collection_account(g.merchant_id, g.currency) end
       from (select r.merchant_id, r.currency, bool_or(r.account_id is null) as needs_default
               from tekil.idempotency_record r
              where r.operation_id = any (operation_ids) and r.kind = 'withdrawal'
              group by r.merchant_id, r.currency order by r.merchant_id, r.currency) g;

    return array(
        select tekil.request_row(
                   operation_id => r.operation_id, kind => r.kind, payment_id => r.payment_id, merchant_key => k.key,
                   requested_by => case when k.key is null then 'restore' else 'merchant ' || r.merchant_id end,
                   account_id => k.account_id, amount_minor => r.amount_minor, currency => r.currency,
                   description => r.description, metadata => r.metadata, first_id => k.first_id,
                   refusal => case r.kind
                       when 'withdrawal' then coalesce(tekil.account_problem(r.merchant_id, k.account_id, r.currency),
                                                       case when k.first_id is not null then 'duplicate' end)
                       else tekil.request_refusal(p, r.kind, r.account_id, r.amount_minor, k.key is not null) end)
          from unnest(operation_ids, lease_epochs) with ordinality i (id, epoch, arrival)
          join tekil.idempotency_record r on r.operation_id = i.id and r.lease_epoch = i.epoch
          left join tekil.payment p on p.operation_id = r.payment_id
         cross join lateral (
               select nullif(r.idempotency_key, tekil.internal_key(r.operation_id)) as key,
                      coalesce(r.account_id, p.collection_account_id,
                               (select a.account_id from tekil.account a
                                 where a.collection_of = r.merchant_id and a.currency = r.currency)) as account_id,
                      -- The withdrawal that already has this one's reference.
                      (select w.withdrawal_id
                         from (select * from tekil.withdrawal x
                                where r.kind = 'withdrawal' and x.reference = r.invoice_id offset 0) w
                        where w.merchant_id = r.merchant_id and tekil.uses_reference(w)
                        order by w.created_at desc limit 1) as first_id
               offset 0) k
         where r.kind not in ('payment', 'authorization', 'checkout')
           and (select true from tekil.operation o where o.operation_id = i.id limit 1) is null
         order by i.arrival);
end
$$;
grant execute on function tekil.check_requests to tekil_engine;

-- Why a locked payment cannot take this refund, capture or cancellation, or null. Merchants and operators get the same
-- checks. Only the refund of an extra charge is paid from another account, and it cannot be accepted again after lost
-- commits, because its posting needs its approval.
create or replace function tekil.request_refusal(paid tekil.payment, kind text, account_id bigint, amount_minor bigint,
    by_merchant boolean) returns text
    language sql stable
return case when (paid).operation_id is null then 'no_payment'
            when kind <> 'refund' then tekil.step_refusal(paid, kind, amount_minor)
            when (paid).collection_account_id <> account_id then 'request_lost'
            else tekil.refund_refusal(paid, amount_minor, by_merchant) end;
grant execute on function tekil.request_refusal to tekil_engine;

-- Reserves the money of the checked refunds and withdrawals, in one posting with the new payments' reservations.
-- Returns the verdicts of those that lack funds, as tekil.post does.
create or replace function tekil.reserve_funds(requests tekil.request_row[], moment timestamptz,
    transactions tekil.transaction_row[] default null, reservations tekil.effect_row[] default null) returns jsonb
    language plpgsql
as $$
declare
    unsettled jsonb;
    verdicts jsonb;
begin
    if coalesce(cardinality(requests), 0) = 0 then
        return tekil.post(transactions, reservations, moment, may_decline => true);
    end if;

    -- A merchant may be allowed to withdraw only money that its provider has settled.
    unsettled := tekil.decline_unsettled(requests);

    select transactions || array_agg(tekil.transaction_row(
               transaction_id => q.operation_id, kind => replace(q.kind, 'refund', 'reversal'),
               payment_id => q.payment_id)),
           reservations || array_agg(tekil.effect_row(
               operation_id => q.operation_id, part => 'reservation', reservation_status => 'Active',
               account_id => q.account_id, amount_minor => -q.amount_minor, currency => q.currency))
      into transactions, reservations
      from unnest(requests) q
     where q.refusal is null and q.kind in ('refund', 'withdrawal') and not unsettled ? q.operation_id::text;
    verdicts := tekil.post(transactions, reservations, moment, may_decline => true);

    -- Some refunds go ahead without funds, and leave a debt.
    if verdicts <> '{}' then
        verdicts := verdicts - array(
            select q.operation_id::text from unnest(requests) q
             where case when q.kind = 'refund' and verdicts ? q.operation_id::text
                        then tekil.reserve_netted(q.operation_id, q.payment_id, q.amount_minor, moment) end);
    end if;
    return verdicts || unsettled;
end
$$;
grant execute on function tekil.reserve_funds to tekil_engine;

-- Has each kind write its checked requests, given the verdicts of their reservations. Returns the refused ones, whose
-- keys are free again. A request that lacks funds is Failed under its merchant's key, or refused if it has none.
create or replace function tekil.start_requests(requests tekil.request_row[], verdicts jsonb, instance uuid)
    returns table (operation_id uuid, refusal text, first_id uuid)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    -- After the wait for locks, so that no row commits behind a list's cursor.
    moment constant timestamptz := clock_timestamp();
    refused tekil.request_row[];
    kinds text[];
    by_merchant boolean;
begin
    select array_agg(q) filter (where k.is_refused), array_agg(q) filter (where not k.is_refused),
           array_agg(q.kind), bool_or(q.merchant_key is not null)
      into refused, requests, kinds, by_merchant
      from unnest(requests) q
     cross join lateral (
           select q.refusal is not null or q.merchant_key is null and verdicts ? q.operation_id::text as is_refused) k;

    perform tekil.record_changes(array(
        select tekil.write_refunds(requests, verdicts, moment) where 'refund' = any (kinds)
        union all
        select tekil.write_withdrawals(requests, verdicts, moment) where 'withdrawal' = any (kinds)
        union all
        select tekil.write_steps(requests, moment) where kinds && '{capture,cancellation}'), instance, moment);

    if verdicts <> '{}' then
        perform tekil.close_operations(array(
            select tekil.decided_row(q.operation_id, 'Failed') from unnest(requests) q
             where verdicts ? q.operation_id::text), moment);
    end if;

    if refused is not null then
        perform tekil.drop_claims(array_agg(q.operation_id), array_agg(case q.refusal
                    when 'duplicate'
                    then jsonb_build_object('code', 'duplicate-operation', 'firstOperationId', q.first_id)
                    else jsonb_build_object('code', coalesce(q.refusal, 'insufficient')) end), instance, moment)
           from unnest(refused) q;
        return query select q.operation_id, coalesce(q.refusal, 'insufficient'), q.first_id from unnest(refused) q;
    end if;

    -- Background jobs have their own counter rows, because they keep the lock while they take further payments.
    perform tekil.count_transitions(case when by_merchant then 'accept' else 'stage' end, '{}',
        array(select q.payment_id from unnest(requests) q where q.kind in ('capture', 'cancellation')),
        coalesce(instance, '00000000-0000-0000-0000-000000000000'), moment);
end
$$;
grant execute on function tekil.start_requests to tekil_engine;

-- The outcomes that tekil.accept_claims has not returned yet, read from the stored rows. They include those of a
-- repeated accept. A refused claim has lost its record, and is left out.
create or replace function tekil.stored_outcomes(operation_ids uuid[], lease_epochs bigint[],
    payments tekil.accept_row[], requests tekil.request_row[], losers uuid[])
    returns table (operation_id uuid, outcome text, response_status smallint, response_body text,
                   payment_reference text)
    language sql stable
as $$
    select i.id,
           case when i.id = any (losers) then 'again'
                when r.status = 'Failed' then 'declined'
                when (select w.approval from tekil.withdrawal w where w.withdrawal_id = i.id) = 'pending' then 'held'
                when r.status = 'Processing' and r.lease_epoch = i.epoch then 'accepted'
                else 'lost' end,
           r.response_status, r.response_body,
           (select o.payment_reference from tekil.operation o where o.operation_id = i.id limit 1)
      from unnest(operation_ids, lease_epochs) i (id, epoch)
      left join tekil.key_response r on r.operation_id = i.id
     where i.id not in (select p.operation_id from unnest(payments) p where p.decline_code is null)
       and (r.status is not null
            or i.id not in (select unnest(losers) union all select q.operation_id from unnest(requests) q))
$$;
grant execute on function tekil.stored_outcomes to tekil_engine;

-- The accept of a refund, capture or cancellation that an operator or a background job starts. It has no claim yet, so
-- it gets one last. Returns null, or the refusal: that of tekil.request_refusal, or insufficient.
create or replace function tekil.accept_unclaimed(request tekil.request_row, instance uuid) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    paid tekil.payment;
begin
    select * into paid from tekil.payment p where p.operation_id = request.payment_id for no key update;
    request.account_id := case request.kind when 'refund' then paid.collection_account_id else paid.account_id end;
    request.currency := paid.currency;

    request.refusal := tekil.request_refusal(paid, request.kind, request.account_id, request.amount_minor,
                                             request.merchant_key is not null);
    if request.refusal is not null then
        return request.refusal;
    elsif tekil.reserve_funds(array[request], clock_timestamp()) <> '{}' then
        return 'insufficient';
    end if;
    perform tekil.start_requests(array[request], '{}', instance);
    if request.merchant_key is null then
        perform tekil.schedule_operation(request.operation_id, request.account_id, request.description);
    end if;
    return null;
end
$$;
grant execute on function tekil.accept_unclaimed to tekil_engine;

-- Gives an accepted operation that no merchant requested a record without a lease, so that an engine takes it at once.
create or replace function tekil.schedule_operation(id uuid, account bigint, description text) returns void
    language sql
    set search_path = pg_catalog
as $$
    select from tekil.claim_keys(instance => null, lease => '0', claims => array(
        select tekil.claim_row(
                   merchant_id => o.merchant_id, idempotency_key => o.idempotency_key, operation_id => id,
                   kind => o.kind, payment_id => o.payment_id, hash_version => 0::smallint, request_hash => sha256(''),
                   account_id => account, provider_id => o.provider_id, payment_type => p.payment_type,
                   invoice_id => p.invoice_id, invoice_is_number => p.invoice_is_number,
                   amount_minor => o.amount_minor, currency => o.currency,
                   description => schedule_operation.description)
          from tekil.operation o join tekil.payment p on p.operation_id = o.payment_id
         where o.operation_id = id))
$$;
grant execute on function tekil.schedule_operation to tekil_engine;

-- tekil.accept_claims for queue dispatch, where a worker sends the operations in `queued`. Their leases are released
-- in the same transaction, so a worker never sees the message first. Their epoch stays 1, which marks them as waiting.
-- Recovery takes a charge once the grace has passed, and any other kind at once, because only charges have a message.
create or replace function tekil.accept_and_queue(operation_ids uuid[], lease_epochs bigint[], instance uuid,
    queued uuid[], grace interval, of_kind text)
    returns table (operation_id uuid, outcome text, first_operation_id uuid, response_status smallint,
                   response_body text, send_before text, remaining_us bigint, payment_reference text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query select * from tekil.accept_claims(of_kind = 'payment', operation_ids, lease_epochs, instance);
    with released as (
        update tekil.idempotency_record r
           set lease_holder = null,
               locked_until = clock_timestamp() + case r.kind when 'payment' then grace else '0' end
          from unnest(queued) as q (operation_id)
         where r.operation_id = q.operation_id and r.lease_holder = instance and r.lease_epoch = 1
           and exists (select from tekil.operation o where o.operation_id = q.operation_id offset 0)
        returning r.merchant_id, r.idempotency_key, r.operation_id)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id)
    select d.merchant_id, d.idempotency_key, d.operation_id, 'queued', instance from released d;
end
$$;
grant execute on function tekil.accept_and_queue to tekil_engine;

-- Locks the payments of these operations in order. The caller holds the records.
-- A set-based update changes a row only once, so a batch with two operations of one payment is refused.
create or replace function tekil.lock_payments(operation_ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if (select count(*) <> count(distinct l.operation_id)
          from (select p.operation_id
                  from unnest(operation_ids) i (id)
                  left join tekil.idempotency_record r on r.operation_id = i.id
                  join tekil.payment p on p.operation_id = coalesce(r.payment_id, i.id)
                 order by p.operation_id for no key update of p) l) then
        raise exception 'a batch holds two operations of one payment' using errcode = 'P0001';
    end if;
end
$$;
grant execute on function tekil.lock_payments to tekil_engine;

-- A refund, capture, cancellation or withdrawal on its way through the accept. merchant_key is null unless a merchant
-- requested it. first_id is the withdrawal that already has its reference.
create type tekil.request_row as (
    operation_id uuid, kind text, payment_id uuid, merchant_key text, requested_by text, account_id bigint,
    amount_minor bigint, currency text, description text, metadata text, refusal text, first_id uuid);

-- A new payment on its way through tekil.accept_claims. send_before is set if it gets its first attempt.
-- It is carried from statement to statement, because looking rows up in an array again is quadratic.
create type tekil.accept_row as (
    arrival bigint, operation_id uuid, source text, account_id bigint, amount_minor bigint, currency text,
    send_before timestamptz, stores_attempt boolean, decline_code text);
