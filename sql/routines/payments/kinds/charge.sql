-- A charge's own part of the accept and the finish.

-- Locks the claims that are still the caller's and not yet accepted, takes their invoices, and writes a payment for each
-- that got its invoice. `losers` did not. `reservations` are what the payments need from their payers. All but `stages` are compact.
-- A payment with a request body gets its first attempt, if that needs neither a longer lease nor newer provider settings.
-- The attempt is part of the payment's row, unless its body must be stored.
create or replace function tekil.write_payments(operation_ids uuid[], lease_epochs bigint[], instance uuid, moment timestamptz,
    request_bodies text[], provider_versions int[], lease interval, margin interval,
    out written tekil.accept_row[], out reservations tekil.effect_row[], out stages tekil.transaction_row[], out losers uuid[],
    out stores_attempts boolean)
    language plpgsql
as $$
begin
    if operation_ids is null then
        return;
    end if;
    with held as (
        select i.arrival, r.operation_id, r.merchant_id, r.idempotency_key, r.provider_id, r.account_id, r.credit_account_id, r.customer_id,
               r.payment_type, r.invoice_id, r.invoice_is_number, r.amount_minor, r.currency, r.description, r.created_at, r.locked_until,
               r.lease_epoch, r.claim_event, r.claimed_by, r.metadata, r.kind = 'payment' as is_compact
          from unnest(operation_ids) with ordinality as i (operation_id, arrival)
          join tekil.idempotency_record r on r.operation_id = i.operation_id
         where r.lease_epoch = lease_epochs[i.arrival] and r.completed_at is null and r.status <> 'Unknown'
           and r.payment_id is null and r.kind <> 'withdrawal'
           and not exists (select from tekil.payment p where p.operation_id = i.operation_id)
         order by r.merchant_id, r.idempotency_key for no key update of r),
    taken as (
        insert into tekil.business_identity (merchant_id, invoice_id, payment_type, operation_id)
        select h.merchant_id, h.invoice_id, h.payment_type, h.operation_id from held h
         order by h.merchant_id, h.invoice_id collate "C", h.payment_type collate "C", h.arrival
        on conflict do nothing
        returning operation_id),
    planned as (
        select h.*, h.operation_id in (select t.operation_id from taken t) as has_invoice, s.send_before,
               case when h.account_id is not null then 'account' when h.credit_account_id is null then 'token' else 'top_up' end as source,
               s.is_derived is true as derives_attempt
          from held h
          left join lateral (
               select least(h.locked_until, h.created_at + v.send_deadline) - margin as send_before,
                      h.is_compact and h.lease_epoch = 1 and request_bodies[h.arrival] = tekil.charge_json(h.operation_id, h.invoice_id, h.amount_minor,
                          h.currency, (select u.exponent from tekil.currency u where u.code = h.currency)) as is_derived
                 from tekil.provider v
                where v.provider_id = h.provider_id and v.version = provider_versions[h.arrival] and h.locked_until >= moment + lease * 0.5
                  and least(h.locked_until, h.created_at + v.send_deadline) - margin > moment offset 0) s on true),
    paid as (
        insert into tekil.payment (operation_id, merchant_id, idempotency_key, account_id, collection_account_id, provider_id, customer_id,
            payment_type, invoice_id, invoice_is_number, amount_minor, currency, description, status, created_at, updated_at, source,
            claim_event, accept_event, accepted_at, accepted_by, claimed_by, metadata, stage, is_compact, provider_version, send_before, start_event)
        select d.operation_id, d.merchant_id, d.idempotency_key,
               coalesce(d.account_id, (select s.account_id from tekil.account s where s.kind = 'system' and s.purpose = 'clearing'
                                          and s.currency = d.currency and coalesce(s.provider_id, 0) = d.provider_id),
                        tekil.system_account('clearing', d.currency, d.provider_id)),
               coalesce(d.credit_account_id, ( -- a backward scan, as in tekil.account_row
                            select c.account_id from tekil.account c
                             where c.collection_of = d.merchant_id and c.currency between d.currency and d.currency
                             order by c.currency desc limit 1), tekil.collection_account(d.merchant_id, d.currency)),
               d.provider_id, d.customer_id, d.payment_type, d.invoice_id, d.invoice_is_number, d.amount_minor, d.currency, d.description,
               'Processing', d.created_at, moment, d.source, d.claim_event, nextval('tekil.key_event_event_id_seq'), moment, instance,
               nullif(d.claimed_by, instance), d.metadata, case when not d.is_compact then 'Processing' end, d.is_compact,
               case when d.derives_attempt then provider_versions[d.arrival] end,
               case when d.derives_attempt then d.send_before end, case when d.derives_attempt then nextval('tekil.key_event_event_id_seq') end
          from planned d where d.has_invoice)
    select array_agg(row (d.arrival, d.operation_id, d.source, d.account_id, d.amount_minor, d.currency, d.send_before,
                          not d.derives_attempt, null)::tekil.accept_row) filter (where d.has_invoice),
           array_agg(row (d.operation_id, 'reservation', null, d.account_id, -d.amount_minor, d.currency,
                          case when not d.is_compact then 'Active' end)::tekil.effect_row order by d.arrival)
               filter (where d.has_invoice and d.account_id is not null),
           array_agg(row (d.operation_id, 'charge', d.operation_id, null, null)::tekil.transaction_row) filter (where not d.is_compact),
           array_agg(d.operation_id) filter (where not d.has_invoice), bool_or(d.send_before is not null and not d.derives_attempt)
      into written, reservations, stages, losers, stores_attempts
      from planned d;
end
$$;
grant execute on function tekil.write_payments to tekil_engine;

-- Drops the claims whose invoice another operation has, which frees their keys, and returns them. A claim that is not returned
-- finds the invoice free again, or taken by an earlier call for itself whose response was lost.
create or replace function tekil.refuse_duplicates(losers uuid[], instance uuid, moment timestamptz)
    returns table (operation_id uuid, first_operation_id uuid)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    refused uuid[];
    firsts uuid[];
    reasons jsonb[];
begin
    select array_agg(r.operation_id), array_agg(b.operation_id),
           array_agg(jsonb_build_object('code', 'duplicate-operation', 'firstOperationId', b.operation_id))
      into refused, firsts, reasons
      from unnest(losers) as l (operation_id)
      join tekil.idempotency_record r on r.operation_id = l.operation_id
     cross join lateral (select x.operation_id from tekil.business_identity x
                          where x.merchant_id = r.merchant_id and x.invoice_id = r.invoice_id collate "C"
                            and x.payment_type = r.payment_type collate "C" offset 0) b
     where b.operation_id <> r.operation_id;
    perform tekil.drop_claims(refused, reasons, instance, moment);
    return query select * from unnest(refused, firsts);
end
$$;
grant execute on function tekil.refuse_duplicates to tekil_engine;

-- Ends the payments that accept has declined: their state, history, message and record. Their invoice is free again.
create or replace function tekil.write_declines(declined tekil.accept_row[], instance uuid, moment timestamptz)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    ended tekil.finish_row[];
    changes tekil.change_row[];
begin
    with failed as (
        update tekil.payment p
           set status = 'Failed', stage = replace(p.stage, 'Processing', 'Failed'),
               decline_code = d.decline_code, completed_at = moment, is_compact = false, accept_event = null,
               provider_version = null, send_before = null, start_event = null
          from unnest(declined) d where p.operation_id = d.operation_id
        returning d.arrival, p.*),
    freed as (
        delete from tekil.business_identity b using failed f
         where b.merchant_id = f.merchant_id and b.invoice_id = f.invoice_id collate "C" and b.payment_type = f.payment_type collate "C"
           and b.operation_id = f.operation_id),
    events as (
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
        select f.merchant_id, f.idempotency_key, f.operation_id, 'declined', instance, jsonb_build_object('code', f.decline_code), moment
          from failed f)
    select array_agg(row (f.arrival, f.operation_id, 'payment', f.merchant_id, f.idempotency_key, f.amount_minor, f.currency, null, null, null,
                          null, null, false, false, 'Processing', 'Failed', null)::tekil.finish_row),
           array_agg(row ('Payment', f.operation_id, f.operation_id, 'Processing', 'Failed', 1, f.decline_code, null, 1, 'Failed',
                          null, null, null, null, null)::tekil.change_row) into ended, changes from failed f;
    perform tekil.record_changes(changes, instance, moment);
    perform tekil.close_operations(ended, moment);
    perform tekil.count_transitions('accept', '{}', array(select d.operation_id from unnest(declined) d), instance, moment);
end
$$;
grant execute on function tekil.write_declines(tekil.accept_row[], uuid, timestamptz) to tekil_engine;

-- The charges' row update in tekil.end_operations. A resolution may state a smaller chargedMinor in `details`.
create or replace function tekil.end_charges(decided tekil.finish_row[], details text[], instance uuid, moment timestamptz)
    returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query
    with changed as (
        update tekil.payment p
           set status = d.becomes, provider_reference = coalesce(d.reference, p.provider_reference), decline_code = c.decline_code,
               failure_code = c.failure_code, unknown_reason = coalesce(c.unknown_reason, p.unknown_reason),
               captured_minor = nullif(k.charged, p.amount_minor), charged_back_minor = least(p.charged_back_minor, k.charged),
               message_sequence = p.message_sequence + (d.becomes <> d.was)::int, version = p.version + 1, updated_at = moment,
               completed_at = case when c.is_final then moment end
          from unnest(decided) d, tekil.outcome_codes(d, null, instance) c,
               lateral (select case d.outcome when 'charged' then (details[d.arrival]::jsonb -> 'chargedMinor')::bigint end as charged) k
         where p.operation_id = d.operation_id and d.kind = 'payment'
           and (d.becomes <> d.was or d.outcome = 'unknown' and d.reference is not null
                and (p.unknown_reason, p.provider_reference) is distinct from (d.code, d.reference))
        returning p.*, d.was, c.cause),
    indexed as (
        update tekil.stored_reservation b set is_indexed = true
          from changed p where b.operation_id = p.operation_id and p.status = 'Unknown' and p.was = 'Processing'),
    inquiries as ( -- a payment that may have been captured after all gets a few more
        insert into tekil.late_inquiry (operation_id, provider_id, due_at)
        select p.operation_id, p.provider_id, moment + interval '10 seconds'
          from changed p join tekil.provider v on v.provider_id = p.provider_id and v.can_inquiry
          cross join lateral (select count(*) as attempts, count(*) filter (where a.state <> 'not_sent') as sent
                                from tekil.provider_attempt a where a.operation_id = p.operation_id) a
         where p.failure_code = 'not_charged' or p.decline_code is not null and a.sent > 1
            -- An undetected restore may have lost its attempt.
            or p.failure_code = 'not_sent' and (a.attempts > 0 or p.created_at < pg_postmaster_start_time())
        on conflict do nothing)
    select 'Payment', p.operation_id, p.operation_id, p.was, p.status, p.version, p.cause, p.provider_reference, p.message_sequence, p.status,
           case when p.status = 'Unknown' or instance is null then tekil.with_charged(tekil.payment_body(p.operation_id, p.status, p.invoice_id,
               p.invoice_is_number, p.amount_minor, p.currency, p.provider_reference, p.decline_code, p.failure_code, p.created_at,
               p.completed_at, p.metadata), p.captured_minor, p.currency) end, null::bigint, null, null, null::jsonb
      from changed p where p.status <> p.was;
end
$$;
grant execute on function tekil.end_charges to tekil_engine;

-- The reference of a payment's charge that has this id at the provider. An id that is no alias is returned as it is.
create or replace function tekil.charge_reference(payment_id uuid, id text) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce((select a.reference from tekil.charge_alias a where a.operation_id = payment_id and a.alias = id), id)
$$;
grant execute on function tekil.charge_reference(uuid, text) to tekil_engine;
