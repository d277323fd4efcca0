-- A charge's own part of the accept and the finish. Authorizations and checkouts are accepted here too.
--
-- An invoice is paid once, even under two different keys: tekil.business_identity is unique by merchant, invoice and
-- payment type, and a payment is written only if its insert there wins. The invoice stays taken while the payment is
-- Processing or Unknown, because the provider may have charged. It is freed when the payment fails or is canceled, or
-- when operators correct it as not paid.
--
-- An ordinary charge is compact: its one row also stands for its reservation, first attempt and history, which views
-- derive from it. Anything unusual first expands it into separate rows; see compact.sql.

-- Locks the claims that are still the caller's and not yet accepted, takes their invoices, and writes their payments.
--   written          the payments, in the state Processing
--   losers           the claims whose invoice another payment has
--   reservations     what the payments need from their payers' accounts
--   stages           the authorizations and checkouts, which are not compact
--   stores_attempts  whether tekil.store_first_attempts has work to do
create or replace function tekil.write_payments(operation_ids uuid[], lease_epochs bigint[], instance uuid,
    moment timestamptz, request_bodies text[], provider_versions int[], lease interval, margin interval,
    out written tekil.accept_row[], out reservations tekil.effect_row[], out stages tekil.transaction_row[],
    out losers uuid[], out stores_attempts boolean)
    language plpgsql
as $$
begin
    if operation_ids is null then
        return;
    end if;
    with held as (
        select i.arrival, r.operation_id, r.merchant_id, r.idempotency_key, r.provider_id, r.account_id,
               r.credit_account_id, r.customer_id, r.payment_type, r.invoice_id, r.invoice_is_number, r.amount_minor,
               r.currency, r.description, r.created_at, r.locked_until, r.lease_epoch, r.claim_event, r.claimed_by,
               r.metadata, r.kind = 'payment' as is_compact
          from unnest(operation_ids) with ordinality as i (operation_id, arrival)
          join tekil.idempotency_record r on r.operation_id = i.operation_id
         where r.lease_epoch = lease_epochs[i.arrival] and r.completed_at is null and r.status <> 'Unknown'
           and r.payment_id is null and r.kind <> 'withdrawal'
           and not exists (select from tekil.payment p where p.operation_id = i.operation_id)
         order by r.merchant_id, r.idempotency_key for no key update of r),
    invoices as (
        insert into tekil.business_identity (merchant_id, invoice_id, payment_type, operation_id)
        select h.merchant_id, h.invoice_id, h.payment_type, h.operation_id from held h
         order by h.merchant_id, h.invoice_id collate "C", h.payment_type collate "C", h.arrival
            on conflict do nothing
        returning operation_id),
    planned as (
        select h.*, h.operation_id in (select t.operation_id from invoices t) as has_invoice,
               case when h.account_id is not null then 'account'
                    when h.credit_account_id is null then 'token'
                    else 'top_up' end as source,
               a.send_before, n.order_number,
               (a.send_before is not null and h.is_compact and h.lease_epoch = 1 and h.account_id is not null
                and request_bodies[h.arrival] = (
                    select case when n.order_number is null
                           then tekil.charge_json(h.operation_id, h.invoice_id, h.amount_minor, h.currency, u.exponent)
                           else tekil.charge_json_v2(h.operation_id, n.order_number,
                                    (select m.name from tekil.merchant m where m.merchant_id = h.merchant_id),
                                    h.invoice_id, h.amount_minor, h.currency, u.exponent, h.account_id, h.customer_id,
                                    h.payment_type, h.description, h.metadata) end
                      from tekil.currency u where u.code = h.currency)) is true as derives_attempt
          from held h
         cross join lateral (select tekil.order_number_in(request_bodies[h.arrival]) as order_number) n
          left join tekil.first_attempt(h.provider_id, provider_versions[h.arrival], h.created_at, h.locked_until,
                                        moment, lease, margin) a on true),
    payments as (
        insert into tekil.payment (
               operation_id, merchant_id, idempotency_key, provider_id, source, amount_minor, currency,
               customer_id, payment_type, invoice_id, invoice_is_number, description, metadata,
               status, stage, is_compact,
               created_at, claimed_by, claim_event,
               updated_at, accepted_at, accepted_by, accept_event,
               account_id, collection_account_id, provider_version, send_before, start_event, order_number)
        select d.operation_id, d.merchant_id, d.idempotency_key, d.provider_id, d.source, d.amount_minor, d.currency,
               d.customer_id, d.payment_type, d.invoice_id, d.invoice_is_number, d.description, d.metadata,
               'Processing', case when not d.is_compact then 'Processing' end, d.is_compact,
               d.created_at, nullif(d.claimed_by, instance), d.claim_event,
               moment, moment, instance, nextval('tekil.key_event_event_id_seq'),
               -- A token payment's payer is its provider's clearing account. The functions open a missing account.
               coalesce(d.account_id,
                        (select s.account_id from tekil.account s
                          where s.kind = 'system' and s.purpose = 'clearing' and s.currency = d.currency
                            and coalesce(s.provider_id, 0) = d.provider_id),
                        tekil.system_account('clearing', d.currency, d.provider_id)) as account_id,
               coalesce(d.credit_account_id,
                        (select c.account_id from tekil.account c -- a backward scan, as in tekil.account_row
                          where c.collection_of = d.merchant_id and c.currency between d.currency and d.currency
                          order by c.currency desc limit 1),
                        tekil.collection_account(d.merchant_id, d.currency)) as collection_account_id,
               case when d.derives_attempt then provider_versions[d.arrival] end as provider_version,
               case when d.derives_attempt then d.send_before end as send_before,
               case when d.derives_attempt then nextval('tekil.key_event_event_id_seq') end as start_event,
               case when d.derives_attempt then d.order_number end as order_number
          from planned d where d.has_invoice)
    select array_agg(tekil.accept_row(
               arrival => d.arrival, operation_id => d.operation_id, source => d.source, account_id => d.account_id,
               amount_minor => d.amount_minor, currency => d.currency, send_before => d.send_before,
               stores_attempt => not d.derives_attempt))
               filter (where d.has_invoice),
           array_agg(d.operation_id) filter (where not d.has_invoice),
           array_agg(tekil.effect_row(
               operation_id => d.operation_id, part => 'reservation', account_id => d.account_id,
               amount_minor => -d.amount_minor, currency => d.currency,
               reservation_status => case when not d.is_compact then 'Active' end) order by d.arrival)
               filter (where d.has_invoice and d.account_id is not null),
           array_agg(tekil.transaction_row(
               transaction_id => d.operation_id, kind => 'charge', payment_id => d.operation_id))
               filter (where not d.is_compact),
           bool_or(d.send_before is not null and not d.derives_attempt)
      into written, losers, reservations, stages, stores_attempts
      from planned d;
end
$$;
grant execute on function tekil.write_payments to tekil_engine;

-- Drops the claims whose invoice another payment has, which frees their keys, and returns them. A claim that is not
-- returned finds the invoice free again, or taken by an earlier call for itself whose response was lost.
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

-- Ends the payments that have a verdict of tekil.post, and returns all payments with their decline codes.
create or replace function tekil.decline_payments(payments tekil.accept_row[], verdicts jsonb, instance uuid,
    moment timestamptz) returns tekil.accept_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    for i in 1 .. cardinality(payments) loop
        payments[i].decline_code := verdicts ->> (payments[i]).operation_id::text;
    end loop;
    perform tekil.write_declines(array(select p from unnest(payments) p where p.decline_code is not null),
                                 instance, moment);
    return payments;
end
$$;
grant execute on function tekil.decline_payments to tekil_engine;

-- Fails declined payments, frees their invoices, and writes their history, message and response.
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
           set status = 'Failed', stage = replace(p.stage, 'Processing', 'Failed'), decline_code = d.decline_code,
               completed_at = moment, is_compact = false, accept_event = null,
               provider_version = null, send_before = null, start_event = null, order_number = null
          from unnest(declined) d where p.operation_id = d.operation_id
        returning d.arrival, p.*),
    invoices as (
        delete from tekil.business_identity b using failed f
         where b.merchant_id = f.merchant_id and b.invoice_id = f.invoice_id collate "C"
           and b.payment_type = f.payment_type collate "C" and b.operation_id = f.operation_id),
    events as (
        insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
        select f.merchant_id, f.idempotency_key, f.operation_id, 'declined', instance,
               jsonb_build_object('code', f.decline_code), moment
          from failed f)
    select array_agg(tekil.finish_row(
               arrival => f.arrival, operation_id => f.operation_id, kind => 'payment', merchant_id => f.merchant_id,
               idempotency_key => f.idempotency_key, amount_minor => f.amount_minor, currency => f.currency,
               asked => false, is_overtaken => false, was => 'Processing', becomes => 'Failed')),
           array_agg(tekil.change_row(
               subject => 'Payment', id => f.operation_id, owner_id => f.operation_id, was => 'Processing',
               becomes => 'Failed', version => 1, cause => f.decline_code, sequence => 1, message => 'Failed'))
      into ended, changes
      from failed f;
    perform tekil.record_changes(changes, instance, moment);
    perform tekil.close_operations(ended, moment);
    perform tekil.count_transitions('accept', '{}', array(select d.operation_id from unnest(declined) d),
                                    instance, moment);
end
$$;
grant execute on function tekil.write_declines(tekil.accept_row[], uuid, timestamptz) to tekil_engine;

-- Announces the new payments that were not declined, and counts all of them for the dashboard.
create or replace function tekil.start_payments(written tekil.accept_row[], announce boolean, instance uuid,
    moment timestamptz) returns void
    language plpgsql
as $$
begin
    if announce then
        insert into tekil.outbox_message (operation_id, sequence, kind, next_at, created_at)
        select p.operation_id, 1, 'PaymentRequested', moment, moment
          from unnest(written) p where p.decline_code is null;
    end if;
    insert into tekil.payment_flow as f (
           second, instance_id, step, from_status, to_status, currency,
           payments, amount_minor)
    select date_trunc('second', moment), instance, 'accept', 'New', 'Processing', p.currency,
           count(*), sum(p.amount_minor)
      from unnest(written) p group by p.currency order by p.currency
        on conflict on constraint payment_flow_pkey
        do update set payments = f.payments + excluded.payments, amount_minor = f.amount_minor + excluded.amount_minor;
end
$$;
grant execute on function tekil.start_payments to tekil_engine;

-- The charges' row update in tekil.end_operations. A resolution may state a smaller chargedMinor in `details`.
create or replace function tekil.end_charges(decided tekil.finish_row[], details text[], instance uuid,
    moment timestamptz) returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query
    with changed as (
        update tekil.payment p
           set status = d.becomes, provider_reference = coalesce(d.reference, p.provider_reference),
               decline_code = c.decline_code, failure_code = c.failure_code,
               unknown_reason = coalesce(c.unknown_reason, p.unknown_reason),
               captured_minor = nullif(k.charged, p.amount_minor),
               charged_back_minor = least(p.charged_back_minor, k.charged),
               message_sequence = p.message_sequence + (d.becomes <> d.was)::int, version = p.version + 1,
               updated_at = moment, completed_at = case when c.is_final then moment end
          from unnest(decided) d, tekil.outcome_codes(d, null, instance) c,
               lateral (select case d.outcome when 'charged'
                               then (details[d.arrival]::jsonb -> 'chargedMinor')::bigint end as charged) k
         where p.operation_id = d.operation_id and d.kind = 'payment'
           and (d.becomes <> d.was
                -- It stays Unknown, but the provider has said something new about it.
                or d.outcome = 'unknown' and d.reference is not null
                   and (p.unknown_reason, p.provider_reference) is distinct from (d.code, d.reference))
        returning p.*, d.was, c.cause),
    -- An Unknown payment's reservation may live long, so it enters the index of active ones.
    indexed as (
        update tekil.stored_reservation b set is_indexed = true
          from changed p where b.operation_id = p.operation_id and p.status = 'Unknown' and p.was = 'Processing'),
    -- A Failed payment that may have been captured after all gets a few more inquiries.
    inquiries as (
        insert into tekil.late_inquiry (operation_id, provider_id, due_at)
        select p.operation_id, p.provider_id, moment + interval '10 seconds'
          from changed p
          join tekil.provider v on v.provider_id = p.provider_id and v.can_inquiry
         cross join lateral (select count(*) as attempts, count(*) filter (where a.state <> 'not_sent') as sent
                               from tekil.provider_attempt a where a.operation_id = p.operation_id) a
         where p.failure_code = 'not_charged'
            or p.decline_code is not null and a.sent > 1
            -- An undetected restore may have lost its attempt.
            or p.failure_code = 'not_sent' and (a.attempts > 0 or p.created_at < pg_postmaster_start_time())
            on conflict do nothing)
    select (c.change).*
      from (select tekil.change_row(
                       subject => 'Payment', id => p.operation_id, owner_id => p.operation_id, was => p.was,
                       becomes => p.status, version => p.version, cause => p.cause, reference => p.provider_reference,
                       sequence => p.message_sequence, message => p.status,
                       -- The message of a provider's final outcome is derived from the row.
                       body => case when p.status = 'Unknown' or instance is null then tekil.with_charged(
                           tekil.payment_body(p.operation_id, p.status, p.invoice_id, p.invoice_is_number,
                               p.amount_minor, p.currency, p.provider_reference, p.decline_code, p.failure_code,
                               p.created_at, p.completed_at, p.metadata),
                           p.captured_minor, p.currency) end) as change
              from changed p where p.status <> p.was offset 0) c;
end
$$;
grant execute on function tekil.end_charges to tekil_engine;

-- The reference of a payment's charge that has this id at the provider. An id that is no alias is returned as it is.
create or replace function tekil.charge_reference(payment_id uuid, id text) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select coalesce((select a.reference from tekil.charge_alias a where a.operation_id = payment_id and a.alias = id),
                    id)
$$;
grant execute on function tekil.charge_reference(uuid, text) to tekil_engine;
