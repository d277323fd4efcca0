-- A two-step payment begins with an authorization or a checkout. A capture or a cancellation is a further operation.

-- Gives each new authorization and checkout its staged row and its first step. A checkout's page is overdue after
-- the longest wait that a client may ask for; see tekil.end_overdue_stages.
create or replace function tekil.write_stages(written tekil.accept_row[]) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with started as (
        select p.*, r.kind, r.checkout::jsonb
          from unnest(written) w join tekil.payment p on p.operation_id = w.operation_id
          join tekil.idempotency_record r on r.operation_id = w.operation_id and r.kind <> 'payment'),
    staged as (
        insert into tekil.staged_payment (payment_id, provider_id, is_manual, saves_method, return_url, reached, created_at,
            offers_instalments, may_be_delayed, overdue_at)
        select s.operation_id, s.provider_id, coalesce(s.checkout -> 'isManual', 'true')::boolean,
               coalesce(s.checkout -> 'saveMethod', 'false')::boolean, s.checkout ->> 'returnUrl', s.status, s.created_at,
               (s.checkout ? 'offersInstalments') is true, (s.checkout ->> 'paymentMethods' <> 'card') is true,
               case when s.kind = 'checkout' and s.completed_at is null then s.created_at + interval '30 seconds' end
          from started s)
    insert into tekil.payment_step (operation_id, payment_id, kind, merchant_id, merchant_key, requested_by, provider_id, amount_minor,
        currency, status, decline_code, created_at, completed_at)
    select s.operation_id, s.operation_id, s.kind, s.merchant_id, s.idempotency_key, 'merchant ' || s.merchant_id, s.provider_id,
           s.amount_minor, s.currency, s.status, s.decline_code, s.created_at, s.completed_at
      from started s;
end
$$;
grant execute on function tekil.write_stages to tekil_engine;

-- Why a payment cannot be captured or canceled now, or null: not_authorized | exceeds_authorized | not_cancelable |
-- page_not_cancelable | step_open (also while the payment is Unknown).
create or replace function tekil.step_refusal(paid tekil.payment, kind text, amount_minor bigint) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    cancels_pages boolean;
begin
    if paid.stage = 'AwaitingCustomer' then
        -- A page that cannot be closed is given up after a failed attempt. The shop may ask before the inquiry that follows the
        -- customer's return; the cancellation itself checks with the provider.
        select k.cancels_pages or s.last_decline_code is not null
               or (s.returned_at > clock_timestamp() - case when s.is_prompted then interval '1 minute' else '3 seconds' end) is true
          into cancels_pages
          from tekil.staged_payment s join tekil.provider v using (provider_id) join tekil.provider_kind k using (kind)
         where s.payment_id = paid.operation_id;
    end if;
    return case
        when paid.stage in ('Processing', 'Unknown') then 'step_open'
        when kind = 'capture' then case when paid.stage is distinct from 'Authorized' then 'not_authorized'
                                        when amount_minor not between 1 and paid.amount_minor then 'exceeds_authorized' end
        when paid.stage = 'Authorized' then null
        when paid.stage is distinct from 'AwaitingCustomer' then 'not_cancelable'
        when not cancels_pages then 'page_not_cancelable' end;
end
$$;
grant execute on function tekil.step_refusal to tekil_engine;

-- Writes the new captures and cancellations among the requests. A null amount is the payment's.
create or replace function tekil.write_steps(requests tekil.request_row[], moment timestamptz) returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return query
    with made as (
        insert into tekil.payment_step as s (operation_id, payment_id, kind, merchant_id, merchant_key, requested_by, provider_id, amount_minor,
            currency, status, payment_reference, created_at)
        select q.operation_id, q.payment_id, q.kind, p.merchant_id, q.merchant_key, q.requested_by, p.provider_id,
               coalesce(q.amount_minor, p.amount_minor), p.currency, 'Processing', p.provider_reference, moment
          from unnest(requests) q join tekil.payment p on p.operation_id = q.payment_id where q.kind in ('capture', 'cancellation')
        returning tekil.step_change(s, (select p.idempotency_key from tekil.payment p where p.operation_id = s.payment_id),
                                    jsonb_build_object('by', s.requested_by)) as change)
    select (m.change).* from made m;
    return query
    select * from tekil.move_stages(array(select tekil.move_of(q.payment_id, q.kind) from unnest(requests) q
                                           where q.kind in ('capture', 'cancellation')), moment);
end
$$;
grant execute on function tekil.write_steps to tekil_engine;

-- Starts an operator's capture or cancellation, or the cancellation of an expired hold. Returns null, or a refusal of
-- tekil.accept_unclaimed.
create or replace function tekil.start_step(id uuid, payment_id uuid, kind text, amount_minor bigint, requested_by text,
    merchant_key text, instance uuid) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return tekil.accept_unclaimed(instance => instance, request => tekil.request_row(
        operation_id => id, kind => kind, payment_id => payment_id, merchant_key => merchant_key,
        requested_by => requested_by, amount_minor => amount_minor));
end
$$;
grant execute on function tekil.start_step to tekil_engine;

-- The row update of authorizations, checkouts, captures and cancellations in tekil.end_operations, and of their payments.
-- A capture or cancellation that fails leaves the payment as it was. The provider may know why, so it is asked.
create or replace function tekil.end_steps(decided tekil.finish_row[], details text[], moves tekil.stage_move[], instance uuid,
    moment timestamptz) returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    step record;
    reports tekil.finish_row[];
    refused uuid[];
begin
    for step in
        update tekil.payment_step s
           set status = d.becomes, completed_at = case when c.is_final then moment end, decline_code = c.decline_code, failure_code = c.failure_code,
               unknown_reason = coalesce(c.unknown_reason, s.unknown_reason), provider_reference = coalesce(d.reference, s.provider_reference)
          from unnest(decided) d, tekil.outcome_codes(d, null, instance) c, tekil.payment p
         where s.operation_id = d.operation_id and p.operation_id = s.payment_id
        returning s.*, d as reported, d.was, d.outcome, d.arrival, d.reference, c.cause, p.status as payment_status,
                  tekil.step_change(s, p.idempotency_key, jsonb_build_object('code', d.code, 'providerReference', d.reference)) as change
    loop
        if step.status <> step.was then
            return next step.change;
        end if;
        if step.status = 'Failed' and step.operation_id <> step.payment_id and step.requested_by <> 'expiry' then
            refused := refused || step.operation_id;
        end if;
        continue when instance is null; -- a resolution brings its own move
        if step.completed_at is null then
            moves := moves || tekil.move_of(step.payment_id, step.cause);
        elsif step.operation_id = step.payment_id and (step.status = 'Completed' or step.outcome in ('declined', 'lapsed')) then
            reports := reports || step.reported;
        elsif step.operation_id = step.payment_id then
            moves := moves || tekil.move_of(step.payment_id, step.cause, 'Failed', failure_code => step.failure_code);
        elsif step.payment_status in ('Completed', 'Failed') then -- the customer paid, or the page ended, while it was being canceled
            perform tekil.open_cases('{cancellation_contradicted}', array[step.payment_id], array['cancellation ' || step.operation_id],
                array[jsonb_build_object('cancellationId', step.operation_id, 'proof', 'canceled', 'atRiskMinor', step.amount_minor)], instance)
              where step.status = 'Completed' and step.payment_status = 'Completed';
        elsif step.status = 'Failed' and tekil.hold_has_ended(step.payment_id) then
            moves := moves || tekil.move_of(step.payment_id, step.cause, 'Canceled', failure_code => 'released');
        elsif step.status = 'Failed' then
            perform tekil.prompt_inquiry(step.payment_id);
            update tekil.staged_payment s
               set overdue_at = greatest(s.authorized_until, moment + case step.requested_by when 'expiry' then interval '10 minutes' else '0' end)
             where s.payment_id = step.payment_id and s.reached = 'Authorized';
            -- Another amount was reported as captured meanwhile, so the hold is gone.
            moves := moves || tekil.move_of(step.payment_id, step.cause, doubt => (
                select c.kind from tekil.reconciliation_case c where c.kind = 'amount_mismatch' and c.subject = step.payment_id and c.state = 'open'));
        elsif step.kind = 'capture' then
            moves := moves || tekil.move_of(step.payment_id, step.cause, 'Completed', step.reference, step.amount_minor);
        else
            moves := moves || tekil.move_of(step.payment_id, step.cause, 'Canceled',
                                            failure_code => case step.requested_by when 'expiry' then 'expired' else 'canceled' end);
        end if;
    end loop;
    moves := moves || array(select tekil.follow_provider(reports, details, instance, moment) where reports is not null);
    return query select * from tekil.move_stages(moves, moment);
    if refused is not null then
        perform tekil.announce_payment(s.payment_id, initcap(s.kind) || 'Failed', moment, coalesce(',"declineCode":' || to_json(s.decline_code),
                    ',"failureCode":' || to_json(replace(s.failure_code, 'not_charged', 'not_executed'))))
           from tekil.payment_step s join tekil.payment p on p.operation_id = s.payment_id
          where s.operation_id = any (refused) and p.completed_at is null;
    end if;
end
$$;
grant execute on function tekil.end_steps to tekil_engine;

-- A step's state as an event of its payment's key, for tekil.record_changes.
create or replace function tekil.step_change(s tekil.payment_step, payment_key text, facts jsonb)
    returns tekil.change_row
    language sql stable
return tekil.change_row(
    subject => 'Payment', id => s.operation_id, owner_id => s.payment_id, merchant_id => s.merchant_id,
    owner_key => payment_key,
    facts => jsonb_strip_nulls(jsonb_build_object('stepId', s.operation_id, 'step', s.kind, 'status', s.status,
                                                  'amountMinor', s.amount_minor) || facts));
grant execute on function tekil.step_change to tekil_engine;

-- The row update of two-step payments, which the caller holds. The merchant sees a final status, else the state of the
-- open step, else Unknown while there is a doubt, else what the provider has confirmed.
create or replace function tekil.move_stages(moves tekil.stage_move[], moment timestamptz)
    returns setof tekil.change_row
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    changes tekil.change_row[];
begin
    perform tekil.confirm_stages(moves, moment);
    with planned as materialized (
        select m.*, p.stage as was, k.becomes, p.provider_id, p.provider_reference,
               k.becomes in ('Completed', 'Failed', 'Canceled') as ends,
               case k.becomes when 'Unknown' then coalesce(o.unknown_reason, s.doubt) else p.unknown_reason end
                   as reason,
               -- While a partial capture is open, the payment has its amount, so that a settlement line can match.
               nullif(case when m.reaches = 'Completed' then m.charged_minor
                           when o.kind = 'capture' then o.amount_minor end, p.amount_minor) as captured,
               -- A refused capture leaves the payment as it was, which is news only after Unknown.
               k.becomes not in (p.stage, 'Processing', 'AwaitingCustomer')
                   and ((p.stage, k.becomes) <> ('Processing', 'Authorized')
                        or (select true from tekil.payment_state_change c
                             where c.operation_id = m.payment_id and c.to_status = 'Authorized' limit 1) is null)
                   as has_message
          from unnest(moves) m
          join tekil.payment p on p.operation_id = m.payment_id
          join tekil.staged_payment s on s.payment_id = m.payment_id
          left join lateral (select * from tekil.payment_step x
                              where x.payment_id = m.payment_id and x.completed_at is null offset 0) o on true
         cross join lateral (
               select case when m.reaches in ('Completed', 'Failed', 'Canceled') then m.reaches
                           else coalesce(o.status, case when s.doubt is null then s.reached else 'Unknown' end)
                      end as becomes) k
         where p.completed_at is null),
    -- An earlier reference becomes a late alias, so that a line that came before the new one is matched again.
    aliases as (
        insert into tekil.charge_alias (provider_id, alias, reference, operation_id, is_late)
        select m.provider_id, m.provider_reference, m.reference, m.payment_id, true
          from planned m where m.reference <> m.provider_reference
            on conflict do nothing),
    changed as (
        update tekil.payment p
           set stage = m.becomes,
               status = case when m.ends then replace(m.becomes, 'Canceled', 'Failed') else p.status end,
               completed_at = case when m.ends then moment end,
               decline_code = m.decline_code, failure_code = m.failure_code, unknown_reason = m.reason,
               provider_reference = coalesce(m.reference, p.provider_reference),
               captured_minor = m.captured, charged_back_minor = least(p.charged_back_minor, m.captured),
               message_sequence = p.message_sequence + m.has_message::int,
               version = p.version + (m.becomes <> m.was)::int,
               updated_at = case m.becomes when m.was then p.updated_at else moment end
          from planned m
         where p.operation_id = m.payment_id
           and (m.becomes, m.reason, m.captured, coalesce(m.reference, p.provider_reference))
               is distinct from (p.stage, p.unknown_reason, p.captured_minor, p.provider_reference)
        returning tekil.change_row(
            subject => 'Payment', id => p.operation_id, owner_id => p.operation_id, was => m.was, becomes => m.becomes,
            version => p.version, cause => m.cause, reference => p.provider_reference,
            sequence => case when m.has_message then p.message_sequence end, message => m.becomes) as change)
    select array_agg(c.change) into changes from changed c;

    -- A new statement, which sees the rows that a message describes. A final state's body is derived.
    return query
    select c.subject, c.id, c.owner_id, c.was, c.becomes, c.version, c.cause, c.reference, c.sequence, c.message,
           case when c.sequence is not null and c.becomes in ('Authorized', 'Unknown')
                then (select t.body from tekil.staged_text(c.id, true) t) end as body,
           c.merchant_id, c.owner_key, c.own_key, c.facts
      from unnest(changes) c where c.becomes <> c.was;
end
$$;
grant execute on function tekil.move_stages to tekil_engine;

-- A tekil.stage_move with its most common members.
create or replace function tekil.move_of(payment_id uuid, cause text, reaches text default null,
    reference text default null, charged_minor bigint default null, failure_code text default null,
    doubt text default null) returns tekil.stage_move
    language sql immutable
return tekil.stage_move(
    payment_id => payment_id, cause => cause, reaches => reaches, reference => reference,
    charged_minor => charged_minor, failure_code => failure_code, doubt => doubt, is_explained => false);
grant execute on function tekil.move_of to tekil_engine;

-- A change of a staged payment, for tekil.move_stages; a null member changes nothing. `reaches` is what the provider has confirmed, and
-- `until` the end of that page or hold. is_explained is unused.
create type tekil.stage_move as (
    payment_id uuid, cause text, reaches text, reference text, charged_minor bigint, decline_code text,
    failure_code text, until timestamptz, warn_at timestamptz, redirect_url text, saved_method text, doubt text,
    is_explained boolean);

-- The id of the operation that a payment waits for: its open step, or else its own.
create or replace function tekil.open_step(id uuid) returns uuid
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return coalesce((select o.operation_id from tekil.payment_step o where o.payment_id = id and o.completed_at is null), id);
end
$$;
grant execute on function tekil.open_step to tekil_engine;

-- A staged payment as its merchant sees it. The saved method comes last and is still encrypted; the engine replaces it by
-- paymentMethod when it sends the text. Statements over a batch inline it.
create or replace function tekil.staged_text(id uuid, with_method boolean) returns table (body text)
    language sql stable
begin atomic
    select left(tekil.payment_json(id, p.stage, p.invoice_id, p.invoice_is_number, p.amount_minor, p.currency, c.exponent,
                p.provider_reference, p.decline_code, case p.stage when 'Failed' then p.failure_code end, p.created_at,
                p.completed_at, p.metadata), -1)
       || concat(
           case s.reached when 'AwaitingCustomer' then
               ',"redirectUrl":' || to_json(s.redirect_url) || ',"expiresAt":"' || tekil.utc_text(s.page_expires_at) || '"' end,
           ',"authorizedUntil":"' || tekil.utc_text(s.authorized_until) || '"',
           case p.stage when 'Canceled' then
               ',"cancellationReason":"' || case p.failure_code when 'expired' then 'expired' when 'released' then 'provider'
                                                               else 'requested' end || '"' end,
           case when p.stage = 'Completed' and (s.is_manual or p.captured_minor is not null) then
               ',"chargedAmount":"' || tekil.amount_text(coalesce(p.captured_minor, p.amount_minor), c.exponent) || '"' end,
           case when p.stage = 'Completed' and with_method then ',"encryptedPaymentMethod":' || to_json(s.saved_method) end, '}')
      from tekil.payment p
      join tekil.staged_payment s on s.payment_id = p.operation_id
      join tekil.currency c on c.code = p.currency
     where p.operation_id = id;
end;
grant execute on function tekil.staged_text to tekil_engine;

-- tekil.staged_text as a value.
create or replace function tekil.staged_json(id uuid, with_method boolean default true) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return (select body from tekil.staged_text(id, with_method));
end
$$;
grant execute on function tekil.staged_json to tekil_engine;
