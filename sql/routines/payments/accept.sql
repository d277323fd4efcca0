-- Step 2 of every operation: the checks and the reservation.

-- The one accept: checks a batch of claims of any kinds, reserves their money in one posting, and writes their rows. Safe to repeat.
-- Outcomes: accepted | held (it awaits approval) | declined (with the response) | lost (the lease) | again (later); or duplicate or
-- a kind's refusal, which free the key. only_payments: the batch holds nothing but new payments, which saves the other kinds' statements.
-- announce: write PaymentRequested. A new payment's request body and provider version ask for its first attempt in the same transaction;
-- send_before and remaining_us are set if this call opened it, as by tekil.open_attempts.
-- Locks: records, payments, invoices, accounts, each in key order.
create or replace function tekil.accept_claims(only_payments boolean, operation_ids uuid[], lease_epochs bigint[], instance uuid,
    announce boolean default true, request_bodies text[] default null, provider_versions int[] default null,
    lease interval default null, margin interval default null)
    returns table (operation_id uuid, outcome text, first_operation_id uuid, response_status smallint, response_body text,
                   send_before text, remaining_us bigint, payment_reference text)
    language plpgsql
as $$
#variable_conflict use_column
declare
    moment constant timestamptz := clock_timestamp();
    requests constant tekil.request_row[] := case when not only_payments then tekil.check_requests(operation_ids, lease_epochs) end;
    batch record := tekil.write_payments(case when cardinality(requests) is distinct from cardinality(operation_ids) then operation_ids end,
                                         lease_epochs, instance, moment, request_bodies, provider_versions, lease, margin);
    decided tekil.accept_row[] := coalesce(batch.written, '{}');
    transactions tekil.transaction_row[] := batch.stages;
    unsettled jsonb := '{}';
    verdicts jsonb;
    accepted int;
begin
    if batch.losers is not null then
        return query
        select d.operation_id, 'duplicate', d.first_operation_id, null::smallint, null, null, null::bigint, null
          from tekil.refuse_duplicates(batch.losers, instance, moment) d;
    end if;
    if cardinality(requests) > 0 then
        unsettled := tekil.decline_unsettled(requests);
        select transactions || array_agg(row (q.operation_id, replace(q.kind, 'refund', 'reversal'), q.payment_id, null, null)::tekil.transaction_row),
               batch.reservations || array_agg(row (q.operation_id, 'reservation', null, q.account_id, -q.amount_minor, q.currency, 'Active')::tekil.effect_row)
          into transactions, batch.reservations from unnest(requests) q
         where q.refusal is null and q.kind in ('refund', 'withdrawal') and not unsettled ? q.operation_id::text;
    end if;
    verdicts := tekil.post(transactions, batch.reservations, moment, true);
    if cardinality(requests) > 0 then
        if verdicts <> '{}' then
            verdicts := verdicts - array(select q.operation_id::text from unnest(requests) q
                                          where case when q.kind = 'refund' and verdicts ? q.operation_id::text
                                                     then tekil.reserve_netted(q.operation_id, q.payment_id, q.amount_minor, moment) end);
        end if;
        return query select s.*, null::smallint, null, null, null::bigint, null from tekil.start_requests(requests, verdicts || unsettled, instance) s;
    end if;
    if verdicts <> '{}' then
        for i in 1 .. cardinality(decided) loop
            decided[i].decline_code := verdicts ->> (decided[i]).operation_id::text;
        end loop;
        perform tekil.write_declines(array(select d from unnest(decided) d where d.decline_code is not null), instance, moment);
    end if;
    if batch.stages is not null then
        perform tekil.write_stages(decided);
    end if;
    if batch.stores_attempts then
        insert into tekil.stored_attempt (operation_id, attempt, provider_id, lease_epoch, instance_id, request_body, send_before, state,
            started_at, provider_version, start_event)
        select d.operation_id, 1, p.provider_id, lease_epochs[d.arrival], instance, request_bodies[d.arrival], d.send_before, 'open', moment,
               provider_versions[d.arrival], nextval('tekil.key_event_event_id_seq')
          from unnest(decided) d join tekil.payment p on p.operation_id = d.operation_id
         where d.send_before is not null and d.stores_attempt and d.decline_code is null;
    end if;
    if announce then
        insert into tekil.outbox_message (operation_id, sequence, kind, next_at, created_at)
        select d.operation_id, 1, 'PaymentRequested', moment, moment from unnest(decided) d where d.decline_code is null;
    end if;
    return query
    with counted as (
        insert into tekil.payment_flow as f (second, instance_id, step, from_status, to_status, currency, payments, amount_minor)
        select date_trunc('second', moment), instance, 'accept', 'New', 'Processing', d.currency, count(*), sum(d.amount_minor)
          from unnest(decided) d group by d.currency order by d.currency
        on conflict on constraint payment_flow_pkey
        do update set payments = f.payments + excluded.payments, amount_minor = f.amount_minor + excluded.amount_minor)
    select d.operation_id, 'accepted', null::uuid, null::smallint, null::text, tekil.utc_text(d.send_before),
           (date_part('epoch', d.send_before - clock_timestamp()) * 1000000)::bigint, null::text
      from unnest(decided) d where d.decline_code is null;
    get diagnostics accepted = row_count;
    if accepted < cardinality(operation_ids) then -- the stored rows have the outcomes of the rest
        return query
        select i.id, case when i.id = any (batch.losers) then 'again' when r.status = 'Failed' then 'declined'
                          when (select w.approval from tekil.withdrawal w where w.withdrawal_id = i.id) = 'pending' then 'held'
                          when r.status = 'Processing' and r.lease_epoch = i.epoch then 'accepted' else 'lost' end,
               null::uuid, r.response_status, r.response_body, null, null::bigint,
               (select o.payment_reference from tekil.operation o where o.operation_id = i.id limit 1)
          from unnest(operation_ids, lease_epochs) i (id, epoch) left join tekil.key_response r on r.operation_id = i.id
         where i.id not in (select d.operation_id from unnest(decided) d where d.decline_code is null)
           and (r.status is not null or i.id not in (select unnest(batch.losers) union all select q.operation_id from unnest(requests) q));
    end if;
end
$$;
grant execute on function tekil.accept_claims to tekil_engine;

-- Locks a batch's records and payments, and checks its claims other than new payments, if they are the caller's and not yet accepted.
-- An operator's refund or step comes here only when it is written again after lost commits.
create or replace function tekil.check_requests(operation_ids uuid[], lease_epochs bigint[]) returns tekil.request_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform from tekil.idempotency_record r where r.operation_id = any (operation_ids) order by r.merchant_id, r.idempotency_key for no key update;
    perform tekil.lock_payments(operation_ids);
    -- The daily limit needs a merchant's withdrawals to be accepted by one batch at a time.
    perform pg_advisory_xact_lock('tekil.withdrawal'::regclass::oid::int, g.merchant_id::int),
            case when g.needs_default then tekil.collection_account(g.merchant_id, g.currency) end
       from (select r.merchant_id, r.currency, bool_or(r.account_id is null) as needs_default from tekil.idempotency_record r
              where r.operation_id = any (operation_ids) and r.kind = 'withdrawal' group by 1, 2 order by 1, 2) g;
    return array(
        select row (r.operation_id, r.kind, r.payment_id, k.key, case when k.key is null then 'restore' else 'merchant ' || r.merchant_id end,
                    k.account_id, r.amount_minor, r.currency, r.description, r.metadata, case
                        when r.kind = 'withdrawal' then coalesce(tekil.account_problem(r.merchant_id, k.account_id, r.currency),
                                                                 case when k.first_id is not null then 'duplicate' end)
                        when p.operation_id is null then 'no_payment'
                        when r.kind <> 'refund' then tekil.step_refusal(p, r.kind, r.amount_minor)
                        -- The refund of an extra charge, whose posting needs its approval.
                        when p.collection_account_id <> r.account_id then 'request_lost'
                        else tekil.refund_refusal(p, r.amount_minor, k.key is not null) end, k.first_id)::tekil.request_row
          from unnest(operation_ids, lease_epochs) with ordinality i (id, epoch, arrival)
          join tekil.idempotency_record r on r.operation_id = i.id and r.lease_epoch = i.epoch
          left join tekil.payment p on p.operation_id = r.payment_id
          cross join lateral (
               select nullif(r.idempotency_key, tekil.internal_key(r.operation_id)) as key,
                      coalesce(r.account_id, p.collection_account_id,
                               (select a.account_id from tekil.account a where a.collection_of = r.merchant_id and a.currency = r.currency)) as account_id,
                      (select w.withdrawal_id from (select * from tekil.withdrawal x where r.kind = 'withdrawal' and x.reference = r.invoice_id offset 0) w
                        where w.merchant_id = r.merchant_id and tekil.uses_reference(w) order by w.created_at desc limit 1) as first_id offset 0) k
         where r.kind not in ('payment', 'authorization', 'checkout')
           and (select true from tekil.operation o where o.operation_id = i.id limit 1) is null
         order by i.arrival);
end
$$;
grant execute on function tekil.check_requests to tekil_engine;

-- Has each kind write its checked requests, given the verdicts of their reservations. Too little money declines a merchant's request
-- under its key. Returns the refused ones, whose keys are free again.
create or replace function tekil.start_requests(requests tekil.request_row[], verdicts jsonb, instance uuid)
    returns table (operation_id uuid, refusal text, first_id uuid)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    moment constant timestamptz := clock_timestamp(); -- after the wait for locks, so that no row commits behind a list's cursor
    refused tekil.request_row[];
    kinds text[];
begin
    select array_agg(q) filter (where k.is_refused), array_agg(q) filter (where not k.is_refused), array_agg(q.kind)
      into refused, requests, kinds
      from unnest(requests) q,
           lateral (select q.refusal is not null or q.merchant_key is null and verdicts ? q.operation_id::text as is_refused) k;
    perform tekil.record_changes(array(
        select tekil.write_refunds(requests, verdicts, moment) where 'refund' = any (kinds)
        union all select tekil.write_withdrawals(requests, verdicts, moment) where 'withdrawal' = any (kinds)
        union all select tekil.write_steps(requests, moment) where kinds && '{capture,cancellation}'), instance, moment);
    if verdicts <> '{}' then
        perform tekil.close_operations(array(select tekil.decided_row(q.operation_id, 'Failed') from unnest(requests) q
                                              where verdicts ? q.operation_id::text), moment);
    end if;
    if refused is not null then
        perform tekil.drop_claims(array_agg(q.operation_id), array_agg(case q.refusal
            when 'duplicate' then jsonb_build_object('code', 'duplicate-operation', 'firstOperationId', q.first_id)
            else jsonb_build_object('code', coalesce(q.refusal, 'insufficient')) end), instance, moment) from unnest(refused) q;
        return query select q.operation_id, coalesce(q.refusal, 'insufficient'), q.first_id from unnest(refused) q;
    end if;
    perform tekil.count_transitions('accept', '{}', array(select q.payment_id from unnest(requests) q where q.kind in ('capture', 'cancellation')),
                                    coalesce(instance, '00000000-0000-0000-0000-000000000000'), moment);
end
$$;
grant execute on function tekil.start_requests to tekil_engine;

-- Hands an accepted operation that no merchant requested to the engines: it gets a record that is due at once.
create or replace function tekil.schedule_operation(id uuid, account bigint, description text) returns void
    language sql
    set search_path = pg_catalog
as $$
    select from tekil.claim_keys(array(
        select row (o.merchant_id, o.idempotency_key, id, o.kind, o.payment_id, 0, sha256(''), account, o.provider_id, null,
                    p.payment_type, p.invoice_id, p.invoice_is_number, o.amount_minor, o.currency, schedule_operation.description,
                    null, null, null, null, null, null)::tekil.claim_row
          from tekil.operation o join tekil.payment p on p.operation_id = o.payment_id where o.operation_id = id), null, '0')
$$;
grant execute on function tekil.schedule_operation to tekil_engine;

-- Locks the payments of these operations in order. The caller holds the records.
-- A set-based update changes a row only once, so a batch with two operations of one payment is refused.
create or replace function tekil.lock_payments(operation_ids uuid[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    if (select count(*) <> count(distinct l.operation_id)
          from (select p.operation_id
                  from unnest(operation_ids) i (id) left join tekil.idempotency_record r on r.operation_id = i.id
                  join tekil.payment p on p.operation_id = coalesce(r.payment_id, i.id)
                 order by p.operation_id for no key update of p) l) then
        raise exception 'a batch holds two operations of one payment' using errcode = 'P0001';
    end if;
end
$$;
grant execute on function tekil.lock_payments to tekil_engine;

-- A refund, capture, cancellation or withdrawal on its way through accept. merchant_key is null unless a merchant requested it.
create type tekil.request_row as (
    operation_id uuid, kind text, payment_id uuid, merchant_key text, requested_by text, account_id bigint,
    amount_minor bigint, currency text, description text, metadata text, refusal text, first_id uuid);

-- A new payment on its way through tekil.accept_claims. send_before is set if it gets its first attempt.
-- It is carried from statement to statement, because looking rows up in an array again is quadratic.
create type tekil.accept_row as (
    arrival bigint, operation_id uuid, source text, account_id bigint, amount_minor bigint, currency text,
    send_before timestamptz, stores_attempt boolean, decline_code text);

-- tekil.accept_claims for queue dispatch. The leases of `queued` are released in the same transaction, so a worker never
-- sees the message first. Their epoch stays 1, which marks them as waiting; recovery takes them once the grace has passed.
-- Only charges have a request message, so recovery takes any other kind at once.
create or replace function tekil.accept_and_queue(operation_ids uuid[], lease_epochs bigint[], instance uuid, queued uuid[],
    grace interval, of_kind text)
    returns table (operation_id uuid, outcome text, first_operation_id uuid, response_status smallint, response_body text,
                   send_before text, remaining_us bigint, payment_reference text)
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query select * from tekil.accept_claims(of_kind = 'payment', operation_ids, lease_epochs, instance);
    with released as (
        update tekil.idempotency_record r set lease_holder = null,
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
