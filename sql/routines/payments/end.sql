-- What a decided state writes: the operation's row, its history, its message, its response and its posting.
--
-- All of these commit together, so a crash leaves either all or none. A Completed operation posts its entries and
-- finalizes its reservation. A Failed one releases its reservation and its invoice. An Unknown one keeps both, and gets
-- no response to replay. The posting has the operation's id as its primary key, so nothing can be posted twice.
--
-- Decisions of providers, settlement files and operators all come here. The accept ends its own declines with the same
-- helpers, and finish_fast_path.sql completes ordinary charges.
--
-- Locks: the caller holds the records and the payments. Accounts and counters come last, because other batches wait
-- for them until the commit. ledger/post.sql writes the posting.

-- Gives operations their decided states. `instance` is null if operators or a file decided them. `moves` are changes of
-- two-step payments that end no step. A payment's `resolution` replaces its usual effects.
create or replace function tekil.end_operations(decided tekil.finish_row[], posted_by text, instance uuid,
    moment timestamptz, details text[] default null, moves tekil.stage_move[] default '{}',
    resolution tekil.effect_row[] default null) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    kinds constant text[] := array(select distinct d.kind from unnest(decided) d);
    changes tekil.change_row[];
    ended tekil.change_row[];
begin
    -- 1. Each kind updates its own rows.
    changes := array(
        select tekil.end_charges(decided, details, instance, moment) where 'payment' = any (kinds)
        union all
        select tekil.end_refunds(decided, posted_by, instance, moment) where 'refund' = any (kinds)
        union all
        select tekil.end_withdrawals(decided, posted_by, instance, moment) where 'withdrawal' = any (kinds)
        union all
        select tekil.end_steps(decided, details, moves, instance, moment)
         where kinds && '{authorization,checkout,capture,cancellation}' or cardinality(moves) > 0);
    ended := array(select c from unnest(changes) c where c.becomes in ('Completed', 'Failed', 'Canceled'));

    -- 2. Write the history and the messages.
    perform tekil.record_changes(changes, instance, moment);

    -- 3. Store the responses that retries will get.
    perform tekil.close_operations(decided, moment);
    perform tekil.keep_provider_errors(decided, details)
      where exists (select from unnest(decided) d where d.outcome in ('refused', 'declined'));
    perform tekil.respond_with_authorization_code(d.operation_id,
                (select k.response_body from tekil.key_response k where k.operation_id = d.operation_id))
       from unnest(decided) d
      where d.becomes = 'Completed' and details[d.arrival]::jsonb ? 'hasAuthorizationCode';
    insert into tekil.kept_body -- retention purges the bodies of these attempts later
    select d.operation_id, moment from unnest(decided) d
     where d.becomes in ('Completed', 'Failed') and d.kind not in ('payment', 'authorization', 'checkout')
        on conflict do nothing;

    -- 4. Free the invoices of failed payments, and move the money.
    if cardinality(ended) > 0 then
        perform tekil.free_invoices(ended);
        perform tekil.post_ended(ended, kinds, resolution, posted_by, moment);
    end if;

    -- 5. Close the cases that the new states have settled, and count the payments.
    perform tekil.close_contradictions(array(select c.owner_id from unnest(changes) c));
    perform tekil.count_transitions('finish', '{}',
        array(select c.id from unnest(changes) c where c.subject = 'Payment' and c.was is not null),
        coalesce(instance, '00000000-0000-0000-0000-000000000000'), moment);
end
$$;
grant execute on function tekil.end_operations to tekil_engine;

-- Lets the invoices of failed and canceled payments be paid under another key.
create or replace function tekil.free_invoices(ended tekil.change_row[]) returns void
    language plpgsql
as $$
begin
    delete from tekil.business_identity b using unnest(ended) c join tekil.payment p on p.operation_id = c.id
     where c.becomes <> 'Completed' and b.merchant_id = p.merchant_id and b.invoice_id = p.invoice_id collate "C"
       and b.payment_type = p.payment_type collate "C" and b.operation_id = p.operation_id;
end
$$;
grant execute on function tekil.free_invoices to tekil_engine;

-- Posts the operations that have reached a final state. Only a Completed one gets a ledger transaction.
create or replace function tekil.post_ended(ended tekil.change_row[], kinds text[], resolution tekil.effect_row[],
    posted_by text, moment timestamptz) returns void
    language plpgsql
as $$
declare
    transactions tekil.transaction_row[] := array(
        select tekil.transaction_row(
                   transaction_id => c.id, posted_by => posted_by,
                   kind => case when resolution is not null then 'resolution'
                                when c.subject = 'Payment' then 'charge'
                                when c.subject = 'Refund' then 'reversal'
                                else 'withdrawal' end,
                   payment_id => case when c.subject <> 'Withdrawal' then c.owner_id end)
          from unnest(ended) c where c.becomes = 'Completed' and (c.facts ? 'chargeReference') is not true);
    effects tekil.effect_row[] := coalesce(resolution, tekil.final_effects(ended));
    waited constant tekil.change_row[] := array(
        select c from unnest(ended) c where c.becomes = 'Completed' and c.was <> 'Processing');
    late uuid[];
begin
    if cardinality(waited) > 0 then
        late := tekil.post_late_outcomes(waited, transactions, effects, by_operators => posted_by like 'request %');
    end if;
    if cardinality(late) > 0 then
        transactions := array(select t from unnest(transactions) t where t.transaction_id <> all (late));
        effects := array(select e from unnest(effects) e where e.operation_id <> all (late));
    end if;
    perform tekil.post(transactions, effects, moment);

    if 'withdrawal' = any (kinds) then
        insert into tekil.withdrawal_posting
        select c.id, c.id from unnest(ended) c where c.subject = 'Withdrawal' and c.becomes = 'Completed';
    end if;
    if 'refund' = any (kinds) then
        -- The refund of an extra charge posts by itself.
        perform tekil.post_extra_refund(c.id, posted_by)
           from unnest(ended) c where c.facts ? 'chargeReference' and c.becomes = 'Completed';
        -- What a failed refund held may now count as charged back.
        perform tekil.follow_chargebacks(
            array(select c.owner_id from unnest(ended) c where c.subject = 'Refund' and c.becomes = 'Failed'));
    end if;
end
$$;
grant execute on function tekil.post_ended to tekil_engine;

-- The entries and the reservation changes of these final states. ledger/effects.sql has each kind's accounts.
create or replace function tekil.final_effects(ended tekil.change_row[]) returns tekil.effect_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    -- Money for an account that was closed meanwhile goes to suspense, which must exist.
    perform tekil.system_account('suspense', a.currency, null)
       from (select distinct case c.subject when 'Refund' then p.account_id else p.collection_account_id end as credited
               from unnest(ended) c join tekil.payment p on p.operation_id = c.owner_id
              where c.becomes = 'Completed') k,
            tekil.account_row(k.credited) a
      where a.status <> 'open';

    return array(
        -- A payment moves its amount from the payer to the merchant.
        select tekil.effect_row(
                   operation_id => c.id, part => e.part, line => e.line, account_id => e.account_id,
                   amount_minor => e.amount_minor, currency => p.currency, reservation_status => e.reservation_status)
          from unnest(ended) c join tekil.payment p on p.operation_id = c.id,
               tekil.charge_posting(p.source, p.account_id, p.collection_account_id, p.amount_minor,
                                    least(p.captured_minor, p.amount_minor), p.currency) e
         where c.subject = 'Payment' and c.becomes = 'Completed'
        union all
        -- So does its surcharge for instalments. Lines 3 and 4 belong to a resolution's excess.
        select tekil.effect_row(
                   operation_id => c.id, part => e.part, line => (e.line + 4)::smallint, account_id => e.account_id,
                   amount_minor => e.amount_minor, currency => p.currency)
          from unnest(ended) c
         cross join lateral (select * from tekil.payment x
                              where x.operation_id = c.id and x.captured_minor > x.amount_minor offset 0) p,
               tekil.charge_posting(p.source, p.account_id, p.collection_account_id, 0,
                                    p.captured_minor - p.amount_minor, p.currency) e
         where c.subject = 'Payment' and c.becomes = 'Completed'
        union all
        -- A refund moves its amount back.
        select tekil.effect_row(
                   operation_id => c.id, part => e.part, line => e.line, account_id => e.account_id,
                   amount_minor => e.amount_minor, currency => f.currency, reservation_status => e.reservation_status)
          from unnest(ended) c
         cross join lateral (select * from tekil.refund x where x.refund_id = c.id offset 0) f
          join tekil.payment p on p.operation_id = c.owner_id,
               tekil.reversal_posting(p.collection_account_id, p.account_id, f.amount_minor, f.currency) e
         where c.subject = 'Refund' and c.becomes = 'Completed' and f.charge_reference is null
        union all
        -- A withdrawal moves its amount to the provider's clearing account.
        select unnest(tekil.withdrawal_effect(w, true))
          from unnest(ended) c join tekil.withdrawal w on w.withdrawal_id = c.id
         where c.subject = 'Withdrawal' and c.becomes = 'Completed'
        union all
        -- An operation that moved no money only releases its reservation.
        select tekil.effect_row(
                   operation_id => c.id, part => 'reservation', account_id => b.account_id,
                   amount_minor => b.amount_minor, currency => b.currency, reservation_status => 'Released')
          from unnest(ended) c join tekil.stored_reservation b on b.operation_id = c.id
         where c.becomes <> 'Completed');
end
$$;
grant execute on function tekil.final_effects to tekil_engine;

-- Closes the records of the operations that reach a final state. The lease ends, and retries get the response.
create or replace function tekil.close_operations(decided tekil.finish_row[], moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.idempotency_record r
       set status = d.becomes, completed_at = moment,
           (response_status, response_body) = (select * from tekil.final_response(d, r.payment_id)),
           lease_holder = null, locked_until = null, lease_epoch = r.lease_epoch + 1,
           -- The request will not be sent again, so its tokens and personal data go.
           payment_method = null, buyer = null, checkout = null, destination = null, metadata = null,
           description = case when r.kind <> 'transfer' then r.description end,
           -- A payment's row has its claim event.
           claim_event = case when r.payment_id is not null or r.kind in ('withdrawal', 'transfer')
                              then r.claim_event end,
           claimed_by = case when r.payment_id is not null or r.kind in ('withdrawal', 'transfer')
                             then r.claimed_by end
      from unnest(decided) d
     where (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
       and d.becomes in ('Completed', 'Failed');
end
$$;
grant execute on function tekil.close_operations to tekil_engine;

-- The response of an operation that has ended: 201, 402 if it failed, or 202 for a checkout, which follows its payment.
-- The body is null if tekil.key_response can derive it. Statements inline this function.
create or replace function tekil.final_response(d tekil.finish_row, payment_id uuid)
    returns table (status smallint, body text)
    language sql stable
begin atomic
    select k.status::smallint, coalesce(d.response_body, case
        when d.kind = 'refund' then (
            select tekil.refund_text(f, (select u.exponent from tekil.currency u where u.code = f.currency))
              from tekil.refund f where f.refund_id = d.operation_id)
        when d.kind = 'withdrawal' then (
            select tekil.withdrawal_json(w) from tekil.withdrawal w where w.withdrawal_id = d.operation_id)
        when d.kind = 'payment' and d.outcome in ('charged', 'not_charged') then tekil.charge_body(d.operation_id)
        when d.kind = 'authorization' then (
            select case p.stage when 'Authorized' then tekil.staged_json(p.operation_id) end
              from tekil.payment p where p.operation_id = d.operation_id)
        -- A step that failed responds with its payment and the reason.
        when d.kind in ('capture', 'cancellation') and k.status = 402 then (
            select left(tekil.staged_json(s.payment_id, false), -1)
                   || coalesce(',"declineCode":' || to_json(s.decline_code),
                               ',"failureCode":' || to_json(replace(s.failure_code, 'not_charged', 'not_executed')), '')
                   || ',"retry":"new-key"}'
              from tekil.payment_step s where s.operation_id = d.operation_id) end)
      from (select case when d.kind = 'cancellation' then (select case p.stage when 'Canceled' then 201 else 402 end
                                                             from tekil.payment p where p.operation_id = payment_id)
                        when d.becomes = 'Failed' then 402
                        when d.kind = 'checkout' then 202
                        else 201 end as status offset 0) k;
end;
grant execute on function tekil.final_response to tekil_engine;

-- The codes that a decided outcome gives an operation of any kind, and the facts of its event. Statements inline it.
create or replace function tekil.outcome_codes(d tekil.finish_row, posted_by text, instance uuid)
    returns table (decline_code text, failure_code text, unknown_reason text, is_final boolean, cause text, facts jsonb)
    language sql stable
begin atomic
    select case when d.outcome = 'declined' then coalesce(d.code, 'declined')
                when (d.kind, d.outcome) = ('withdrawal', 'returned') then 'returned' end as decline_code,
           case when d.becomes <> 'Failed' or d.outcome in ('declined', 'returned') then null
                when d.outcome = 'expired' then 'not_sent'
                when d.outcome = 'refused' then 'provider_refused'
                when d.outcome = 'lapsed' then 'expired'
                when d.kind = 'refund' then 'not_refunded'
                when d.kind = 'withdrawal' then 'not_paid'
                else 'not_charged' end as failure_code,
           -- Null keeps the reason. That of a payment is replaced only by news, such as a charge of another amount.
           case when d.becomes = 'Unknown'
                 and (d.was <> 'Unknown'
                      or case when d.kind in ('refund', 'withdrawal') then d.outcome in ('unknown', 'not_found')
                              else d.reference is not null end)
                  or (d.kind, d.outcome, d.becomes) = ('payment', 'not_found', 'Failed')
                then coalesce(d.code, 'no_answer') end as unknown_reason,
           d.becomes in ('Completed', 'Failed') as is_final,
           coalesce(d.code, tekil.outcome_name(d.kind, d.outcome)) as cause,
           case when instance is null then jsonb_build_object('step', 'resolved', 'by', posted_by, 'cause', d.code)
                else jsonb_strip_nulls(jsonb_build_object(
                    'step', case when d.asked then 'inquiry' else 'answer' end,
                    'proof', tekil.outcome_name(d.kind, d.outcome), 'code', d.code, 'attempt', d.attempt,
                    'httpStatus', d.http_status, 'providerReference', d.reference)) end as facts;
end;
grant execute on function tekil.outcome_codes to tekil_engine;

-- An outcome of tekil.finish_operations as the provider protocol names it for this kind.
create or replace function tekil.outcome_name(kind text, outcome text) returns text
    language sql immutable parallel safe
return case when outcome <> 'captured' then outcome
            when kind = 'refund' then 'refunded'
            when kind = 'cancellation' then 'canceled'
            when kind = 'withdrawal' then 'paid'
            else outcome end;
grant execute on function tekil.outcome_name to tekil_engine;

-- Writes the state history, the outbox messages and the key events of every kind of operation. The relay delivers a
-- message after the commit, so a merchant's webhook never announces a state that was rolled back.
create or replace function tekil.record_changes(changes tekil.change_row[], instance uuid, moment timestamptz)
    returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with payments as (
        insert into tekil.payment_state_change (
               operation_id, version, from_status, to_status, cause, instance_id, at, provider_reference)
        select c.id, c.version, c.was, c.becomes, c.cause, instance, moment, c.reference
          from unnest(changes) c where c.subject = 'Payment' and c.was <> c.becomes),
    refunds as (
        insert into tekil.refund_state_change (refund_id, version, from_status, to_status, cause, instance_id, at)
        select c.id, c.version, c.was, c.becomes, c.cause, instance, moment
          from unnest(changes) c where c.subject = 'Refund' and c.was <> c.becomes),
    messages as (
        insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at)
        select c.owner_id, c.sequence, c.subject || c.message, c.body, moment, moment
          from unnest(changes) c where c.sequence is not null)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select c.merchant_id, k.key, k.id, case c.subject when 'Payment' then 'step' else lower(c.subject) end, instance,
           c.facts, moment
      from unnest(changes) c cross join lateral (values (c.owner_key, c.owner_id), (c.own_key, c.id)) k (key, id)
     where c.facts is not null and k.key is not null;
end
$$;
grant execute on function tekil.record_changes to tekil_engine;

-- Keeps why providers refused or declined these operations, whose records have just been closed. A merchant with API
-- version 2 gets it in the stored response too. `details` has the member `error`, unless a stored response was
-- classified again or a decline came without a message.
create or replace function tekil.keep_provider_errors(decided tekil.finish_row[], details text[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    refusal record;
begin
    for refusal in
        select d.operation_id, d.code, details[d.arrival]::jsonb -> 'error' as error,
               coalesce((select s.payment_id from tekil.payment_step s where s.operation_id = d.operation_id),
                        d.operation_id) as object_id,
               (select m.api_version from tekil.merchant m where m.merchant_id = d.merchant_id)
          from unnest(decided) d
         where d.becomes = 'Failed'
           and (d.outcome = 'refused' or d.outcome = 'declined' and details[d.arrival]::jsonb ? 'error')
    loop
        insert into tekil.provider_error (object_id, code, message, parameter, request_id)
        values (refusal.object_id, substring(refusal.code from '^refused_(.+)'), refusal.error ->> 'message',
                refusal.error ->> 'parameter', refusal.error ->> 'requestId')
            on conflict (object_id) do update
           set code = excluded.code, message = excluded.message, parameter = excluded.parameter,
               request_id = excluded.request_id;
        update tekil.idempotency_record r
           set response_body = tekil.with_members(
                   (select k.response_body from tekil.key_response k where k.operation_id = r.operation_id), member)
          from tekil.provider_error_json(refusal.object_id) member
         where r.operation_id = refusal.operation_id and r.response_status = 402 and refusal.api_version > 1
           and member is not null;
    end loop;
end
$$;
grant execute on function tekil.keep_provider_errors to tekil_engine;

-- Locks an operation's record, and returns its change to a state that no provider call has decided.
create or replace function tekil.decided_row(id uuid, becomes text, response_body text default null)
    returns tekil.finish_row
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    held record;
begin
    select r.kind, r.merchant_id, r.idempotency_key, r.amount_minor, r.currency, r.status into held
      from tekil.idempotency_record r where r.operation_id = id for no key update;
    if not found then
        return tekil.finish_row();
    end if;
    return tekil.finish_row(
        arrival => 1, operation_id => id, kind => held.kind, merchant_id => held.merchant_id,
        idempotency_key => held.idempotency_key, amount_minor => held.amount_minor, currency => held.currency,
        asked => false, is_overtaken => false, was => held.status, becomes => becomes,
        response_body => response_body);
end
$$;
grant execute on function tekil.decided_row to tekil_engine;

-- What a kind reports to tekil.record_changes. The subject is Payment, Refund or Withdrawal. Its owner is the payment
-- or withdrawal that numbers its messages. Each part is optional: a state change (was), a message (sequence), and an
-- event (facts) in the history of owner_key and of own_key.
create type tekil.change_row as (
    subject text, id uuid, owner_id uuid, was text, becomes text, version bigint, cause text, reference text,
    sequence int, message text, body text, merchant_id bigint, owner_key text, own_key text, facts jsonb);
