-- A signed event that fits none of Tekil's operations.

-- Applies a signed event that fits none of Tekil's operations: a capture, a hold, a refund or a paid withdrawal opens a case, unless
-- Tekil knows it otherwise. Returns the case's kind, 'known', 'certification', or null for an event that moves no money.
create or replace function tekil.apply_unmatched_event(event_id bigint, instance uuid) returns text
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_variable
declare
    event constant tekil.provider_event := (select e from tekil.provider_event e where e.event_id = apply_unmatched_event.event_id);
    body constant jsonb := event.body::jsonb;
    status constant text := body ->> 'status';
    id uuid := tekil.uuid_of(body ->> 'operationId');
    reference text := nullif(left(body ->> 'providerReference', 200), '');
    kind constant text := case status when 'captured' then 'unexpected_charge' when 'refunded' then 'unexpected_refund'
                                      when 'paid' then 'unexpected_withdrawal' when 'authorized' then 'late_authorization' end;
    direction constant int := case when status in ('captured', 'authorized') then 1 else -1 end;
    money record;
    paid tekil.payment;
    refund tekil.refund;
    is_other boolean;
    truth text;
    judged tekil.report_row;
begin
    if tekil.apply_hold_event(event, instance) then
        return 'known';
    end if;
    -- Some providers report an ordinary charge as authorized first. Only for a Failed one is the hold left over.
    select * into paid from tekil.payment p where status = 'authorized' and p.operation_id = id and p.provider_id = event.provider_id;
    if found then
        perform tekil.open_cases('{late_authorization}', array[id], array[coalesce(reference, '')],
                    array[jsonb_strip_nulls(jsonb_build_object('eventId', event_id, 'providerReference', reference,
                                                               'answer', left(event.body, 2000)))], instance)
          where paid.status = 'Failed';
        return case paid.status when 'Failed' then kind end;
    end if;
    select * into money from tekil.reported_money(event.body);
    select * into paid from tekil.payment p
     where p.operation_id in (id, tekil.uuid_of(body ->> 'originalOperationId')) and p.provider_id = event.provider_id
       and kind = 'unexpected_refund';
    id := nullif(id, paid.operation_id);
    reference := nullif(reference, paid.provider_reference);
    truth := coalesce(reference, id::text, 'event of ' || coalesce(money.amount_minor, 0));
    select * into refund from tekil.refund r where r.provider_id = event.provider_id and r.provider_reference = reference
     order by r.created_at desc limit 1;
    if found and status in ('refunded', 'declined') then
        is_other := status = 'refunded' and money.amount_minor <> refund.amount_minor;
        perform tekil.finish_operations(array[refund.refund_id], '{0}', '{null}',
                    array[case when is_other then 'unknown' else replace(status, 'refunded', 'captured') end], array[reference],
                    array[case when is_other then 'amount_mismatch' end], '{null}', array[event.body], instance, '{true}')
          -- Some providers repeat the charge's reference, which proves nothing about an open refund.
          where refund.completed_at is not null or is_other
             or reference <> (select p.provider_reference from tekil.payment p where p.operation_id = refund.operation_id);
        return 'known';
    end if;
    if paid.operation_id is null and tekil.is_certification(event.provider_id, id::text, body ->> 'originalOperationId', reference) then
        return 'certification';
    end if;
    if kind is null then
        -- A panel refund that fails before it is booked as a refund.
        perform tekil.open_subject_cases(array[c.kind], array[c.operation_id], array[c.subject], null, array[f.truth || ' declined'],
                    array[f.facts || jsonb_build_object('cancels', f.truth, 'proof', status, 'answer', left(event.body, 2000))], instance)
           from tekil.reconciliation_case_fact f join tekil.reconciliation_case c on c.case_id = f.case_id
          where status = 'declined' and f.kind = 'unexpected_refund' and f.truth = truth and f.facts ? 'eventId'
            and c.provider_id = event.provider_id
            and (c.state = 'open' or exists (select from tekil.case_booking b where b.case_id = c.case_id and b.reference = truth));
        return case when found then 'known' end;
    end if;
    -- It was booked from a line that had no reference of its own.
    update tekil.refund r set provider_reference = truth
     where r.refund_id = (select x.refund_id from tekil.refund x join tekil.case_booking b on b.refund_id = x.refund_id
                           where x.operation_id = paid.operation_id and b.line_id is not null and x.provider_reference is null
                             and x.amount_minor = money.amount_minor order by x.created_at limit 1);
    if found or status = 'captured' and exists (
           select from tekil.payment_reference s join tekil.payment p on p.operation_id = s.operation_id
            where s.provider_reference = reference and p.provider_id = event.provider_id and p.status = 'Completed'
              and p.amount_minor = money.amount_minor) then
        return 'known';
    end if;
    if paid.operation_id is null and (select v.expects_other_traffic from tekil.provider v where v.provider_id = event.provider_id)
       and not tekil.may_be_ours(event.provider_id, money.amount_minor * direction, money.currency,
                                 event.received_at, coalesce(body ->> 'originalOperationId', id::text), body ->> 'merchantReference', reference) then
        return 'known'; -- its line is posted
    end if;
    judged := tekil.judge_report(paid.operation_id, 'refunded', null, reference);
    judged.amount_minor := money.amount_minor;
    perform tekil.keep_report(judged, 'update');
    perform tekil.open_subject_cases(array[coalesce(judged.case_kind, kind)], array[paid.operation_id],
        array[coalesce(paid.operation_id, id, md5(event.provider_id || ' ' || truth)::uuid)], null, array[truth],
        array[jsonb_strip_nulls(jsonb_build_object('eventId', event.event_id, 'providerId', event.provider_id,
            'providerReference', reference, 'operationReference', id, 'merchantReference', left(body ->> 'merchantReference', 200),
            'amountMinor', money.amount_minor * direction, 'atRiskMinor', money.amount_minor,
            'currency', money.currency, 'answer', left(event.body, 2000)))], instance);
    return kind;
end
$$;
grant execute on function tekil.apply_unmatched_event(bigint, uuid) to tekil_engine;
