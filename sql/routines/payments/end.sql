-- What a decided state writes.

-- The one finish: gives operations their decided states, whether a provider, a settlement file or operators (no instance) decided them.
-- Each kind updates its rows. History, messages, responses and the posting are shared. The caller holds the records and the payments.
-- `moves` are changes of staged payments that end no step. A payment's `resolution` replaces its usual effects.
-- Accounts and counters come last, because other batches wait for their locks.
create or replace function tekil.end_operations(decided tekil.finish_row[], posted_by text, instance uuid, moment timestamptz,
    details text[] default null, moves tekil.stage_move[] default '{}', resolution tekil.effect_row[] default null) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    kinds constant text[] := array(select distinct d.kind from unnest(decided) d);
    changes constant tekil.change_row[] := array(
        select tekil.end_charges(decided, details, instance, moment) where 'payment' = any (kinds)
        union all select tekil.end_refunds(decided, posted_by, instance, moment) where 'refund' = any (kinds)
        union all select tekil.end_withdrawals(decided, posted_by, instance, moment) where 'withdrawal' = any (kinds)
        union all select tekil.end_steps(decided, details, moves, instance, moment)
                   where kinds && '{authorization,checkout,capture,cancellation}' or cardinality(moves) > 0);
    ended constant tekil.change_row[] := array(select c from unnest(changes) c where c.becomes in ('Completed', 'Failed', 'Canceled'));
begin
    perform tekil.record_changes(changes, instance, moment);
    perform tekil.close_operations(decided, moment);
    perform tekil.keep_provider_errors(decided, details) where exists (select from unnest(decided) d where d.outcome = 'refused');
    with freed as (
        delete from tekil.business_identity b using unnest(ended) c join tekil.payment p on p.operation_id = c.id
         where c.becomes <> 'Completed' and b.merchant_id = p.merchant_id and b.invoice_id = p.invoice_id collate "C"
           and b.payment_type = p.payment_type collate "C" and b.operation_id = p.operation_id)
    insert into tekil.kept_body
    select d.operation_id, moment from unnest(decided) d
     where d.becomes in ('Completed', 'Failed') and d.kind not in ('payment', 'authorization', 'checkout') on conflict do nothing;
    if cardinality(ended) > 0 then
        perform tekil.post(array(
            select row (c.id, case when resolution is not null then 'resolution' when c.subject = 'Payment' then 'charge'
                                   when c.subject = 'Refund' then 'reversal' else 'withdrawal' end,
                        case when c.subject <> 'Withdrawal' then c.owner_id end, null, posted_by)::tekil.transaction_row
              from unnest(ended) c where c.becomes = 'Completed' and (c.facts ? 'chargeReference') is not true),
            coalesce(resolution, tekil.final_effects(ended)), moment);
    end if;
    if 'withdrawal' = any (kinds) then
        insert into tekil.withdrawal_posting select c.id, c.id from unnest(ended) c where c.subject = 'Withdrawal' and c.becomes = 'Completed';
    end if;
    if 'refund' = any (kinds) then
        perform tekil.post_extra_refund(c.id, posted_by) from unnest(ended) c where c.facts ? 'chargeReference' and c.becomes = 'Completed';
        perform tekil.follow_chargebacks(array(select c.owner_id from unnest(ended) c where c.subject = 'Refund' and c.becomes = 'Failed'));
    end if;
    perform tekil.close_contradictions(array(select c.owner_id from unnest(changes) c));
    perform tekil.count_transitions('finish', '{}', array(select c.id from unnest(changes) c where c.subject = 'Payment' and c.was is not null),
                                    coalesce(instance, '00000000-0000-0000-0000-000000000000'), moment);
end
$$;
grant execute on function tekil.end_operations to tekil_engine;

-- What these final states post. One that moved no money only releases its reservation. The refund of an extra charge posts by itself.
create or replace function tekil.final_effects(ended tekil.change_row[]) returns tekil.effect_row[]
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.system_account('suspense', a.currency, null)
       from (select distinct case c.subject when 'Refund' then p.account_id else p.collection_account_id end as credited
               from unnest(ended) c join tekil.payment p on p.operation_id = c.owner_id where c.becomes = 'Completed') k,
            tekil.account_row(k.credited) a where a.status <> 'open';
    return array(
        select row (c.id, e.part, e.line, e.account_id, e.amount_minor, p.currency, e.reservation_status)::tekil.effect_row
          from unnest(ended) c join tekil.payment p on p.operation_id = c.id,
               tekil.charge_posting(p.source, p.account_id, p.collection_account_id, p.amount_minor, least(p.captured_minor, p.amount_minor), p.currency) e
         where c.subject = 'Payment' and c.becomes = 'Completed'
        union all -- the surcharge for instalments; lines 3 and 4 are a resolution's excess
        select row (c.id, e.part, e.line + 4, e.account_id, e.amount_minor, p.currency, null)::tekil.effect_row
          from unnest(ended) c cross join lateral (select * from tekil.payment x where x.operation_id = c.id and x.captured_minor > x.amount_minor offset 0) p,
               tekil.charge_posting(p.source, p.account_id, p.collection_account_id, 0, p.captured_minor - p.amount_minor, p.currency) e
         where c.subject = 'Payment' and c.becomes = 'Completed'
        union all
        select row (c.id, e.part, e.line, e.account_id, e.amount_minor, f.currency, e.reservation_status)::tekil.effect_row
          from unnest(ended) c cross join lateral (select * from tekil.refund x where x.refund_id = c.id offset 0) f
          join tekil.payment p on p.operation_id = c.owner_id, tekil.reversal_posting(p.collection_account_id, p.account_id, f.amount_minor, f.currency) e
         where c.subject = 'Refund' and c.becomes = 'Completed' and f.charge_reference is null
        union all
        select unnest(tekil.withdrawal_effect(w, true)) from unnest(ended) c join tekil.withdrawal w on w.withdrawal_id = c.id
         where c.subject = 'Withdrawal' and c.becomes = 'Completed'
        union all
        select row (c.id, 'reservation', null, b.account_id, b.amount_minor, b.currency, 'Released')::tekil.effect_row
          from unnest(ended) c join tekil.stored_reservation b on b.operation_id = c.id where c.becomes <> 'Completed');
end
$$;
grant execute on function tekil.final_effects to tekil_engine;

-- Closes the records of the operations that reach a final state: the lease ends, and repeats get the response.
-- A payment's response and claim event are derived from its row, so its record keeps neither.
create or replace function tekil.close_operations(decided tekil.finish_row[], moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    update tekil.idempotency_record r
       set status = d.becomes, completed_at = moment, (response_status, response_body) = (select * from tekil.final_response(d, r.payment_id)),
           lease_holder = null, locked_until = null, lease_epoch = r.lease_epoch + 1,
           payment_method = null, buyer = null, checkout = null, destination = null, metadata = null,
           description = case when r.kind <> 'transfer' then r.description end,
           claim_event = case when r.payment_id is not null or r.kind in ('withdrawal', 'transfer') then r.claim_event end,
           claimed_by = case when r.payment_id is not null or r.kind in ('withdrawal', 'transfer') then r.claimed_by end
      from unnest(decided) d
     where (r.operation_id, r.merchant_id, r.idempotency_key) = (d.operation_id, d.merchant_id, d.idempotency_key)
       and d.becomes in ('Completed', 'Failed');
end
$$;
grant execute on function tekil.close_operations to tekil_engine;

-- The response of an operation that has ended, from its rows. The body is null if tekil.key_response can derive it.
-- A step responds with its payment, and with the reason if it failed. A checkout's 202 follows its payment. Statements inline it.
create or replace function tekil.final_response(d tekil.finish_row, payment_id uuid) returns table (status smallint, body text)
    language sql stable
begin atomic
    select k.status::smallint, coalesce(d.response_body, case
        when d.kind = 'refund' then (select tekil.refund_text(f, (select u.exponent from tekil.currency u where u.code = f.currency))
                                       from tekil.refund f where f.refund_id = d.operation_id)
        when d.kind = 'withdrawal' then (select tekil.withdrawal_json(w) from tekil.withdrawal w where w.withdrawal_id = d.operation_id)
        when d.kind = 'payment' and d.outcome in ('charged', 'not_charged') then tekil.charge_body(d.operation_id)
        when d.kind = 'authorization' then (select case p.stage when 'Authorized' then tekil.staged_json(p.operation_id) end
                                              from tekil.payment p where p.operation_id = d.operation_id)
        when d.kind in ('capture', 'cancellation') and k.status = 402 then (
            select left(tekil.staged_json(s.payment_id, false), -1) || coalesce(',"declineCode":' || to_json(s.decline_code),
                       ',"failureCode":' || to_json(replace(s.failure_code, 'not_charged', 'not_executed')), '') || ',"retry":"new-key"}'
              from tekil.payment_step s where s.operation_id = d.operation_id) end)
      from (select case when d.kind = 'cancellation'
                        then (select case p.stage when 'Canceled' then 201 else 402 end from tekil.payment p where p.operation_id = payment_id)
                        when d.becomes = 'Failed' then 402 when d.kind = 'checkout' then 202 else 201 end as status offset 0) k;
end;
grant execute on function tekil.final_response to tekil_engine;

-- The codes that a decided outcome gives an operation of any kind, and the facts of its event. Statements inline it.
create or replace function tekil.outcome_codes(d tekil.finish_row, posted_by text, instance uuid)
    returns table (decline_code text, failure_code text, unknown_reason text, is_final boolean, cause text, facts jsonb)
    language sql stable
begin atomic
    select case when d.outcome = 'declined' then coalesce(d.code, 'declined') when (d.kind, d.outcome) = ('withdrawal', 'returned') then 'returned' end,
           case when d.becomes <> 'Failed' or d.outcome in ('declined', 'returned') then null
                when d.outcome = 'expired' then 'not_sent' when d.outcome = 'refused' then 'provider_refused' when d.outcome = 'lapsed' then 'expired'
                when d.kind = 'refund' then 'not_refunded' when d.kind = 'withdrawal' then 'not_paid' else 'not_charged' end,
           -- Null keeps the reason. That of a payment is replaced only by news, such as a charge of another amount.
           case when d.becomes = 'Unknown' and (d.was <> 'Unknown' or case when d.kind in ('refund', 'withdrawal')
                         then d.outcome in ('unknown', 'not_found') else d.reference is not null end)
                  or (d.kind, d.outcome, d.becomes) = ('payment', 'not_found', 'Failed') then coalesce(d.code, 'no_answer') end,
           d.becomes in ('Completed', 'Failed'), coalesce(d.code, tekil.outcome_name(d.kind, d.outcome)),
           case when instance is null then jsonb_build_object('step', 'resolved', 'by', posted_by, 'cause', d.code)
                else jsonb_strip_nulls(jsonb_build_object('step', case when d.asked then 'inquiry' else 'answer' end,
                    'proof', tekil.outcome_name(d.kind, d.outcome), 'code', d.code, 'attempt', d.attempt, 'httpStatus', d.http_status,
                    'providerReference', d.reference)) end;
end;
grant execute on function tekil.outcome_codes to tekil_engine;

-- An outcome of tekil.finish_operations as the provider protocol names it for this kind.
create or replace function tekil.outcome_name(kind text, outcome text) returns text
    language sql immutable parallel safe
    return case when outcome <> 'captured' then outcome when kind = 'refund' then 'refunded' when kind = 'cancellation' then 'canceled'
                when kind = 'withdrawal' then 'paid' else outcome end;
grant execute on function tekil.outcome_name to tekil_engine;

-- Writes the state history, the outbox messages and the key events of every kind of operation.
create or replace function tekil.record_changes(changes tekil.change_row[], instance uuid, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with payments as (
        insert into tekil.payment_state_change (operation_id, version, from_status, to_status, cause, instance_id, at, provider_reference)
        select c.id, c.version, c.was, c.becomes, c.cause, instance, moment, c.reference
          from unnest(changes) c where c.subject = 'Payment' and c.was <> c.becomes),
    refunds as (
        insert into tekil.refund_state_change (refund_id, version, from_status, to_status, cause, instance_id, at)
        select c.id, c.version, c.was, c.becomes, c.cause, instance, moment
          from unnest(changes) c where c.subject = 'Refund' and c.was <> c.becomes),
    messages as (
        insert into tekil.outbox_message (operation_id, sequence, kind, body, next_at, created_at)
        select c.owner_id, c.sequence, c.subject || c.message, c.body, moment, moment from unnest(changes) c where c.sequence is not null)
    insert into tekil.key_event (merchant_id, idempotency_key, operation_id, kind, instance_id, facts, at)
    select c.merchant_id, k.key, k.id, case c.subject when 'Payment' then 'step' else lower(c.subject) end, instance, c.facts, moment
      from unnest(changes) c cross join lateral (values (c.owner_key, c.owner_id), (c.own_key, c.id)) k (key, id)
     where c.facts is not null and k.key is not null;
end
$$;
grant execute on function tekil.record_changes to tekil_engine;

-- Keeps why providers refused these operations, whose records have just been closed. A merchant with API version 2 gets it in the
-- stored response too. `details` has the member `error`, except for a stored response that was classified again.
create or replace function tekil.keep_provider_errors(decided tekil.finish_row[], details text[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    refusal record;
begin
    for refusal in
        select d.operation_id, d.code, details[d.arrival]::jsonb -> 'error' as error,
               coalesce((select s.payment_id from tekil.payment_step s where s.operation_id = d.operation_id), d.operation_id) as object_id,
               (select m.api_version from tekil.merchant m where m.merchant_id = d.merchant_id)
          from unnest(decided) d where d.outcome = 'refused' and d.becomes = 'Failed'
    loop
        insert into tekil.provider_error
        values (refusal.object_id, substring(refusal.code from '^refused_(.+)'), refusal.error ->> 'message', refusal.error ->> 'parameter',
                refusal.error ->> 'requestId')
        on conflict (object_id) do update
           set code = excluded.code, message = excluded.message, parameter = excluded.parameter, request_id = excluded.request_id;
        update tekil.idempotency_record r
           set response_body = tekil.with_members((select k.response_body from tekil.key_response k where k.operation_id = r.operation_id), member)
          from tekil.provider_error_json(refusal.object_id) member
         where r.operation_id = refusal.operation_id and r.response_status = 402 and refusal.api_version > 1 and member is not null;
    end loop;
end
$$;
grant execute on function tekil.keep_provider_errors to tekil_engine;

-- Locks an operation's record, and returns its change to a state that no provider call has decided.
create or replace function tekil.decided_row(id uuid, becomes text, response_body text default null) returns tekil.finish_row
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    decided tekil.finish_row;
begin
    select 1, id, r.kind, r.merchant_id, r.idempotency_key, r.amount_minor, r.currency, null, null, null, null, null, false, false,
           r.status, becomes, decided_row.response_body
      into decided from tekil.idempotency_record r where r.operation_id = id for no key update;
    return decided;
end
$$;
grant execute on function tekil.decided_row to tekil_engine;

-- What a kind reports to tekil.record_changes. The subject is Payment, Refund or Withdrawal; its owner is the payment or withdrawal
-- that numbers its messages. Each part is optional: a state change (was), a message (sequence), and an event (facts) in the history of the
-- owner's key and of own_key.
create type tekil.change_row as (
    subject text, id uuid, owner_id uuid, was text, becomes text, version bigint, cause text, reference text,
    sequence int, message text, body text, merchant_id bigint, owner_key text, own_key text, facts jsonb);
