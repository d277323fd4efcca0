-- The finish of ordinary charges, which stay compact.
--
-- A charge is ordinary if the provider has captured its first attempt, and says so to the engine that accepted it.
-- That needs no decision, and no rows besides the posting. The rule is tekil.finish_operations, which takes every
-- outcome that is not returned here. CompactTest holds the two equal.
--
-- Locks: records and then accounts, in key order. A record's lock guards its payment.

-- Completes the ordinary charges of a batch, and returns them with their responses.
-- Unless `announce` is set, only a merchant that uses events gets a message.
create or replace function tekil.complete_charges(operation_ids uuid[], references_ text[], http_statuses int[],
    answers text[], instance uuid, announce boolean)
    returns table (operation_id uuid, response_body text)
    language plpgsql
as $$
#variable_conflict use_column
declare
    moment constant timestamptz := clock_timestamp();
    engine constant text := 'engine ' || instance;
    completed uuid[];
    bodies text[];
    to_store bigint[];
    to_announce uuid[];
    transactions tekil.transaction_row[];
    effects tekil.effect_row[];
    verdicts jsonb; -- always empty; unlike PERFORM, an assignment starts no executor
begin
    -- 1. Complete the payments, and close their records.
    with held as (
        select i.arrival, i.operation_id
          from unnest(operation_ids) with ordinality as i (operation_id, arrival)
          join tekil.idempotency_record r on r.operation_id = i.operation_id
         where r.lease_epoch = 1 and r.completed_at is null
         order by r.merchant_id, r.idempotency_key for no key update of r),
    paid as (
        update tekil.payment p
           set status = 'Completed', provider_reference = references_[h.arrival],
               http_status = http_statuses[h.arrival], message_sequence = 2, version = 2,
               updated_at = moment, completed_at = moment,
               -- Set if the row can stand for the attempt and its response.
               end_event = case when p.send_before is not null and answers[h.arrival] = tekil.capture_json(
                                     p.operation_id, references_[h.arrival], p.amount_minor, p.currency, c.exponent)
                                then nextval('tekil.key_event_event_id_seq') end
          from held h, tekil.currency c
         where p.operation_id = h.operation_id and c.code = p.currency
           and p.is_compact and p.version = 1 and p.accepted_by = instance
           and (p.send_before is not null
                or (select a.state = 'open' and a.instance_id = instance from tekil.stored_attempt a
                     where a.operation_id = p.operation_id and a.attempt = 1))
        returning h.arrival, p.operation_id, p.merchant_id, p.idempotency_key, p.source, p.account_id,
                  p.collection_account_id, p.amount_minor, p.currency, p.provider_reference, p.end_event,
                  tekil.payment_json(p.operation_id, 'Completed', p.invoice_id, p.invoice_is_number, p.amount_minor,
                      p.currency, c.exponent, p.provider_reference, null, null, p.created_at, p.completed_at,
                      p.metadata) as body),
    closed as (
        update tekil.idempotency_record r
           set status = 'Completed', completed_at = moment, response_status = 201,
               lease_holder = null, locked_until = null, lease_epoch = 2,
               payment_method = null, buyer = null, metadata = null, claim_event = null, claimed_by = null
          from paid p
         where (r.operation_id, r.merchant_id, r.idempotency_key) = (p.operation_id, p.merchant_id, p.idempotency_key)),
    referenced as (
        insert into tekil.compact_reference (operation_id, provider_reference)
        select p.operation_id, p.provider_reference from paid p)
    select array_agg(p.operation_id), array_agg(p.body), array_agg(p.arrival) filter (where p.end_event is null),
           array_agg(p.operation_id) filter (
               where announce or (select true from tekil.webhook_endpoint w where w.merchant_id = p.merchant_id)
                  or p.merchant_id = any (array(select s.merchant_id from tekil.event_subscription s))),
           array_agg(tekil.transaction_row(
               transaction_id => p.operation_id, kind => 'charge', payment_id => p.operation_id, posted_by => engine)),
           array(select tekil.effect_row(
                            operation_id => x.operation_id, part => e.part, line => e.line, account_id => e.account_id,
                            amount_minor => e.amount_minor, currency => x.currency)
                   from paid x, tekil.charge_posting(x.source, x.account_id, x.collection_account_id, x.amount_minor,
                                                     x.amount_minor, x.currency) e)
      into completed, bodies, to_store, to_announce, transactions, effects
      from paid p;
    if completed is null then
        return;
    end if;

    -- 2. Store the provider's responses that cannot be derived, and the messages.
    if to_store is not null then
        perform tekil.store_responses(to_store, operation_ids, answers);
    end if;
    if to_announce is not null then
        insert into tekil.outbox_message (operation_id, sequence, kind, next_at, created_at)
        select a.operation_id, 2, 'PaymentCompleted', moment, moment from unnest(to_announce) as a (operation_id);
    end if;

    -- 3. Move the money, and count the payments by their credits.
    verdicts := tekil.post(transactions, effects, moment);
    return query
    with counted as (
        insert into tekil.payment_flow as f (
               second, instance_id, step, from_status, to_status, currency,
               payments, amount_minor)
        select date_trunc('second', moment), instance, 'finish', 'Processing', 'Completed', e.currency,
               count(*), sum(e.amount_minor)
          from unnest(effects) e where e.line = 2 group by e.currency order by e.currency
            on conflict on constraint payment_flow_pkey do update
           set payments = f.payments + excluded.payments, amount_minor = f.amount_minor + excluded.amount_minor)
    select unnest(completed), unnest(bodies);
end
$$;
grant execute on function tekil.complete_charges to tekil_engine;

-- Closes the first attempts of payments that were just completed, where the payment's row cannot stand for them.
-- `arrivals` are positions in the other arrays. An attempt that was part of the row is written once, with its response.
create or replace function tekil.store_responses(arrivals bigint[], operation_ids uuid[], answers text[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with paid as (
        select p.operation_id, p.provider_id, p.accepted_by, p.accepted_at, p.completed_at, p.send_before,
               p.provider_version, p.start_event, p.http_status, left(answers[i.arrival], 65536) as answer_body,
               nextval('tekil.key_event_event_id_seq') as end_event
          from unnest(arrivals) as i (arrival) join tekil.payment p on p.operation_id = operation_ids[i.arrival]),
    written as (
        insert into tekil.stored_attempt (
               operation_id, attempt, state, provider_id, provider_version, lease_epoch, instance_id,
               send_before, http_status, answer_body, started_at, ended_at, start_event, end_event)
        select p.operation_id, 1, 'answered', p.provider_id, p.provider_version, 1, p.accepted_by,
               p.send_before, p.http_status, p.answer_body, p.accepted_at, p.completed_at, p.start_event, p.end_event
          from paid p where p.send_before is not null)
    update tekil.stored_attempt a
       set state = 'answered', http_status = p.http_status, answer_body = p.answer_body, ended_at = p.completed_at,
           end_event = p.end_event
      from paid p where a.operation_id = p.operation_id and a.attempt = 1 and p.send_before is null;
end
$$;
grant execute on function tekil.store_responses to tekil_engine;

-- A generic provider's usual response to a captured charge. A response that equals it is not stored, so this text is a
-- storage format and must never change. One expression, so that statements inline it.
create or replace function tekil.capture_json(operation_id uuid, reference text, amount_minor bigint, currency text,
    exponent int) returns text
    language sql stable parallel safe
return '{"providerReference":' || to_json(reference)::text || ',"operationId":"' || operation_id::text
    || '","status":"captured","amount":"' || tekil.amount_text(amount_minor, exponent) || '","currency":"' || currency
    || '","declineCode":null}';
grant execute on function tekil.capture_json to tekil_engine;
