-- Between its operations, a two-step payment holds no lease. The provider's reports and operators' resolutions move it.

-- The moves of staged payments for the reports that tekil.report_rule applies: the response to the first step, or a later event or
-- inquiry. The caller holds the payments.
-- details, by arrival: until, redirectUrl, method (encrypted), pendingReason, instalments, surchargeMinor,
-- and chargedMinor where that differs from the amount.
create or replace function tekil.follow_provider(reports tekil.finish_row[], details text[], instance uuid, moment timestamptz)
    returns setof tekil.stage_move
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    result tekil.stage_move;
    paid record;
begin
    for paid in
        select r.operation_id, r.outcome, r.code, r.reference, p.provider_reference, s.reached, s.doubt, s.may_be_delayed,
               s.is_manual, s.saves_method, s.warn_at, s.reached in ('Processing', 'AwaitingCustomer') as is_unpaid, o.*,
               -- A hold may be captured in part at the provider, or by a capture that a restore has lost.
               case when r.outcome = 'captured' then p.amount_minor + coalesce((o.detail -> 'surchargeMinor')::bigint, 0)
                    when s.is_manual and (o.detail -> 'chargedMinor')::bigint between 1 and p.amount_minor
                    then (o.detail -> 'chargedMinor')::bigint end as charged
          from unnest(reports) r join tekil.payment p on p.operation_id = r.operation_id join tekil.staged_payment s on s.payment_id = r.operation_id
          cross join lateral (select min(x.requested_by) filter (where x.kind = 'cancellation' and x.completed_at is null) as canceler,
                                     details[r.arrival]::jsonb as detail
                                from tekil.payment_step x where x.payment_id = r.operation_id) o
    loop
        result := tekil.move_of(paid.operation_id, coalesce(paid.code, paid.outcome));
        if paid.saves_method then
            result.saved_method := paid.detail ->> 'method';
        end if;
        if paid.charged is not null then
            result.reaches := 'Completed';
            result.charged_minor := paid.charged;
            if paid.detail ? 'instalments' then
                update tekil.staged_payment s set instalments = (paid.detail -> 'instalments')::smallint where s.payment_id = paid.operation_id;
            end if;
            result.cause := replace(result.cause, 'amount_mismatch', 'captured');
        elsif paid.code = 'amount_mismatch' and paid.outcome = 'unknown' then
            result.doubt := 'amount_mismatch';
        elsif paid.outcome = 'authorized' and paid.is_manual and paid.is_unpaid then
            result.reaches := 'Authorized';
            result.until := tekil.provider_deadline(paid.detail ->> 'until', moment + interval '7 days');
            result.warn_at := result.until - least(interval '24 hours', (result.until - moment) / 2);
        elsif paid.outcome in ('awaiting', 'authorized') and paid.reached = 'Processing' then
            result.reaches := 'AwaitingCustomer';
            result.until := tekil.provider_deadline(paid.detail ->> 'until', moment + interval '24 hours');
            result.redirect_url := paid.detail ->> 'redirectUrl';
        elsif paid.doubt = 'amount_mismatch' then
            null; -- money was taken, so only operators end it
        elsif paid.detail ? 'pendingReason' and paid.outcome = 'unknown' then
            result.doubt := 'pending';
        elsif paid.outcome in ('lapsed', 'declined') then
            result.reaches := case when paid.canceler is not null or paid.reached = 'Authorized' then 'Canceled' else 'Failed' end;
            result.decline_code := case when (result.reaches, paid.outcome) = ('Failed', 'declined') then coalesce(paid.code, 'declined') end;
            result.failure_code := case when paid.canceler <> 'expiry' then 'canceled'
                when result.reaches = 'Canceled' and paid.canceler is null and (moment < paid.warn_at or paid.outcome = 'declined') then 'released'
                when result.decline_code is null then 'expired' end;
        end if;
        result.reference := case when paid.may_be_delayed and (result.doubt = 'pending' or paid.outcome = 'declined') then paid.reference
                               when result.reaches in ('Failed', 'Canceled') then coalesce(paid.provider_reference, paid.reference)
                               when result.reaches is not null then paid.reference end;
        return next result;
    end loop;
end
$$;
grant execute on function tekil.follow_provider(tekil.finish_row[], text[], uuid, timestamptz) to tekil_engine;

-- Stores what providers have confirmed about staged payments, and schedules their deadlines and inquiries. If a charge may still
-- appear after an unpaid end, the provider is asked a few more times.
create or replace function tekil.confirm_stages(moves tekil.stage_move[], moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    with changed as (
        update tekil.staged_payment s
           set reached = coalesce(m.reaches, s.reached), doubt = case when not k.is_decided then coalesce(m.doubt, s.doubt) end,
               redirect_url = case when m.reaches is null then s.redirect_url else m.redirect_url end,
               page_expires_at = case m.reaches when 'AwaitingCustomer' then m.until else s.page_expires_at end,
               authorized_until = case m.reaches when 'Authorized' then m.until else s.authorized_until end,
               overdue_at = case when k.is_decided then m.until when m.reaches is null then s.overdue_at end,
               warn_at = case when k.is_decided or m.doubt like '%overdue' then m.warn_at else s.warn_at end,
               saved_method = case when m.reaches in ('Failed', 'Canceled') then null else coalesce(m.saved_method, s.saved_method) end,
               is_prompted = s.is_prompted and not k.is_decided,
               inquiries = case when m.reaches in ('Completed', 'Failed', 'Canceled') then 1 else s.inquiries end,
               inquiry_at = case when m.reaches is null then s.inquiry_at
                   when m.reaches = 'AwaitingCustomer' then least(s.inquiry_at, moment + interval '5 seconds')
                   when m.reaches in ('Failed', 'Canceled') and (s.page_expires_at is not null or m.failure_code in ('not_charged', 'not_sent'))
                    and (select v.can_inquiry and v.kind <> 'internal' from tekil.provider v where v.provider_id = s.provider_id)
                   then moment + interval '10 seconds' end
          from unnest(moves) m cross join lateral (select (m.reaches <> 'AwaitingCustomer') is true as is_decided) k
         where s.payment_id = m.payment_id and num_nonnulls(m.reaches, m.doubt, m.saved_method) > 0
        returning s.provider_id, m.*)
    insert into tekil.prepared_charge (provider_id, reference, operation_id)
    select c.provider_id, c.reference, c.payment_id from changed c where c.reaches = 'AwaitingCustomer' and c.reference is not null
    on conflict do nothing;
end
$$;
grant execute on function tekil.confirm_stages to tekil_engine;

-- Records a failed attempt on a page (detail lastDeclineCode), after which a pending payment awaits its customer again. A page that has
-- ended is watched for as long as a payment on it is pending. The caller holds the payment.
create or replace function tekil.follow_page(judged tekil.report_row, detail jsonb, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    id constant uuid := judged.owner_id;
begin
    if judged.state = 'Failed' then -- it may yet become a late charge
        update tekil.staged_payment s set inquiry_at = least(s.inquiry_at, moment + interval '1 hour')
         where s.payment_id = id and judged.report = 'pending' and moment < s.page_expires_at + interval '30 days';
    elsif judged.state = 'AwaitingCustomer' and detail ? 'lastDeclineCode' then
        update tekil.staged_payment s set last_decline_code = detail ->> 'lastDeclineCode'
         where s.payment_id = id and s.last_decline_code is distinct from detail ->> 'lastDeclineCode';
        if judged.report <> 'awaiting' then
            return;
        elsif (select s.doubt from tekil.staged_payment s where s.payment_id = id) = 'pending' then
            update tekil.staged_payment s set doubt = null where s.payment_id = id;
            perform tekil.end_operations('{}', null, null, moment, moves => array[tekil.move_of(id, 'declined')]);
        end if;
        if found then
            perform tekil.announce_payment(id, 'Updated', moment);
        end if;
    end if;
end
$$;
grant execute on function tekil.follow_page to tekil_engine;

-- Takes from a report what changes no status: a hold's later deadline, or a saved card. The caller holds the payment.
create or replace function tekil.refresh_stage(judged tekil.report_row, detail jsonb, moment timestamptz) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    id constant uuid := judged.owner_id;
    until timestamptz;
begin
    if detail ? 'method' and judged.state not in ('Failed', 'Released', 'Reversed', 'PaidLate')
       and (select s.saves_method and s.saved_method is null and s.return_url <> '' -- erasure empties that
              from tekil.staged_payment s where s.payment_id = id) then
        -- These responses were derived from the payment so far, and must keep their bytes. A checkout's follows its payment.
        update tekil.idempotency_record r set response_body = tekil.staged_json(id)
         where judged.state = 'Completed' and r.response_status <> 202 and r.response_body is null
           and r.operation_id = any (array(select s.operation_id from tekil.payment_step s where s.payment_id = id));
        update tekil.staged_payment s set saved_method = detail ->> 'method' where s.payment_id = id;
        perform tekil.announce_payment(id, 'Updated', moment) where judged.state = 'Completed';
    end if;
    if (judged.report, judged.verdict) = ('extended', 'apply') then
        until := tekil.provider_deadline(detail ->> 'until', null);
        perform tekil.end_operations('{}', null, null, moment, moves => array[row (id, 'extended', 'Authorized', null, null, null, null, until,
            until - least(interval '24 hours', (until - moment) / 2), null, null, null, false)::tekil.stage_move]);
        perform tekil.announce_payment(id, 'Updated', moment);
    end if;
end
$$;
grant execute on function tekil.refresh_stage to tekil_engine;

-- Whether the provider reported the end of a hold while its capture was open. If that capture fails, the payment is Canceled.
create or replace function tekil.hold_has_ended(id uuid) returns boolean
    language plpgsql stable
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.judged_report r where r.owner_id = id and r.state = 'Capturing' and r.report in ('declined', 'lapsed', 'other_lapsed'));
end
$$;
grant execute on function tekil.hold_has_ended to tekil_engine;

-- Whether a checkout is open, and nobody can have the address of its page. Such a page cannot be paid, so the checkout
-- may fail without an outcome from its provider; a payment that is reported nevertheless opens a case.
-- Not so if the provider has reported money, or if a restore may have lost the page.
-- Volatile, so that a caller that has waited for the record's lock sees what its holder wrote.
create or replace function tekil.lacks_page(id uuid) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return exists (select from tekil.payment_step s
                    where s.operation_id = id and s.kind = 'checkout' and s.completed_at is null)
       and not exists (select from tekil.provider_attempt a where a.operation_id = id and a.why = 'restored')
       and tekil.provider_evidence(id) is null;
end
$$;
grant execute on function tekil.lacks_page to tekil_engine;

-- A provider's RFC 3339 time, at most a year ahead. If it is missing or unreadable, `otherwise`.
create or replace function tekil.provider_deadline(given text, otherwise timestamptz) returns timestamptz
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    return case when given ~* '^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$'
                then least(given::timestamptz, clock_timestamp() + interval '1 year') else otherwise end;
exception when data_exception then
    return otherwise;
end
$$;
grant execute on function tekil.provider_deadline to tekil_engine;

-- Applies an event about a hold or a page that does not come under its payment's id. It has the id of a capture or a
-- cancellation that a restore has lost or that the provider's panel made, or of a step to which its status does not apply.
-- The payment is that step's, the one in originalOperationId, or the one with the event's reference.
-- False if there is none, or if the event is about something else.
create or replace function tekil.apply_hold_event(event tekil.provider_event, instance uuid) returns boolean
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    body constant jsonb := event.body::jsonb;
    reference constant text := nullif(left(body ->> 'providerReference', 200), '');
    outcome text := '{"captured": "captured", "authorized": "authorized", "canceled": "lapsed", "expired": "lapsed"}'::jsonb
                    ->> (body ->> 'status');
    paid tekil.payment;
    charged bigint;
begin
    if outcome is null then
        return false;
    end if;
    select p.* into paid
      from (select 1, s.payment_id from tekil.payment_step s where s.operation_id = tekil.uuid_of(body ->> 'operationId')
            union all
            select 2, tekil.uuid_of(body ->> 'originalOperationId')
            union all
            select 3, r.operation_id from tekil.payment_reference r where r.provider_reference = reference) named (place, id)
      join tekil.payment p on p.operation_id = named.id and p.provider_id = event.provider_id
      join tekil.staged_payment s on s.payment_id = p.operation_id
     where s.is_manual or outcome = 'lapsed'
     order by named.place, p.created_at desc limit 1;
    if not found then
        return false;
    end if;

    if outcome = 'captured' then
        charged := (select m.amount_minor from tekil.reported_money(event.body) m where m.currency = paid.currency);
        outcome := case charged when paid.amount_minor then 'captured' else 'unknown' end;
    end if;
    perform tekil.finish_operations(array[paid.operation_id], '{0}', '{null}', array[outcome], array[reference],
        array[case outcome when 'unknown' then 'amount_mismatch' end], '{null}', array[event.body], instance, '{true}',
        details => array[jsonb_strip_nulls(jsonb_build_object(
            'chargedMinor', nullif(charged, paid.amount_minor), 'until', body ->> 'authorizedUntil'))::text]);
    return true;
end
$$;
grant execute on function tekil.apply_hold_event to tekil_engine;

-- What a resolution does to an Unknown staged payment, which the caller holds. The provider gave no expiry for a new hold, so the
-- default of seven days counts from the payment's creation.
create or replace function tekil.resolved_move(held tekil.payment, resolution text, charged_minor bigint, cause text) returns tekil.stage_move
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    result tekil.stage_move := tekil.move_of(held.operation_id, cause, tekil.resolved_status(held, resolution), null, charged_minor);
begin
    if result.reaches <> 'Authorized' then
        result.failure_code := case when result.reaches <> 'Completed' then 'not_charged' end;
        return result;
    end if;
    update tekil.staged_payment s set overdue_at = s.authorized_until where s.payment_id = held.operation_id and s.reached = 'Authorized';
    if found then
        return tekil.move_of(held.operation_id, cause);
    end if;
    result.until := held.created_at + interval '7 days';
    result.warn_at := result.until - interval '24 hours';
    result.reference := (select o.provider_reference from tekil.payment_step o where o.payment_id = held.operation_id and o.completed_at is null);
    return result;
end
$$;
grant execute on function tekil.resolved_move to tekil_engine;

-- The status of an Unknown payment once it is resolved as charged, not_charged or authorized. A capture that was not made leaves the hold.
create or replace function tekil.resolved_status(paid tekil.payment, resolution text) returns text
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    open_kind constant text := (select o.kind from tekil.payment_step o where o.payment_id = paid.operation_id and o.completed_at is null);
begin
    return case when resolution = 'charged' then 'Completed'
                when open_kind = 'capture' and tekil.hold_has_ended(paid.operation_id) then 'Canceled'
                when resolution = 'authorized' or open_kind = 'capture' then 'Authorized'
                when open_kind = 'cancellation' or exists (select from tekil.staged_payment s
                                                            where s.payment_id = paid.operation_id and s.reached = 'Authorized') then 'Canceled'
                else 'Failed' end;
end
$$;
grant execute on function tekil.resolved_status to tekil_engine;

-- Whether Authorized is an outcome of this payment's open operation.
create or replace function tekil.may_be_authorized(id uuid) returns boolean
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select exists (select from tekil.outcome_subject s
                    where s.id = may_be_authorized.id and 'resolve_authorized' in (s.if_executed, s.if_not_executed))
$$;
grant execute on function tekil.may_be_authorized to tekil_engine;
