-- needs: console/version console/alarms/active_alarms inbox/waiting_item
-- The rows of the inbox, approved requests that are being executed, active alarms, and the work that closed since a given time.
-- `kind` is as in console.inbox, or alarm. record_id opens the record on its page, and (desk_kind, desk_id) finds its notes
-- and assignee. `subject` is an invoice or reference, or the kind of a case, request or alarm.
create function console.handover(since timestamptz)
    returns table (kind text, item_id text, record_id text, opened_at timestamptz, closed_at timestamptz, status text, subject text,
        facts jsonb, amount_minor bigint, currency text, desk_kind text, desk_id text)
    language plpgsql stable security definer rows 200
    set search_path = pg_catalog
as $$
#variable_conflict use_column
begin
    return query
    select w.kind, w.object_id, case w.kind when 'refund' then w.payment_id::text else w.object_id end, w.opened_at, null::timestamptz,
           w.status, case when w.kind in ('case', 'request') then w.cause else w.reference end,
           case w.kind when 'case' then jsonb_build_object('caseId', w.object_id::bigint) end, w.amount_minor, w.currency, w.kind, w.object_id
      from tekil.waiting_item w
    union all
    select 'payment', c.operation_id || '/' || c.version, c.operation_id::text,
           (select b.at from tekil.payment_state_change b
             where b.operation_id = c.operation_id and b.version < c.version order by b.version desc limit 1),
           c.at, c.to_status, p.invoice_id, null, p.amount_minor, p.currency, 'payment', c.operation_id::text
      from tekil.payment_state_change c
     cross join lateral (select * from tekil.payment x where x.operation_id = c.operation_id offset 0) p
     where c.from_status = 'Unknown' and c.at >= since
    union all
    select 'refund', f.refund_id::text, f.operation_id::text, f.created_at, c.at, c.to_status,
           (select p.invoice_id from tekil.payment p where p.operation_id = f.operation_id), null, f.amount_minor, f.currency,
           'refund', f.refund_id::text
      from tekil.refund_state_change c
     cross join lateral (select * from tekil.refund x where x.refund_id = c.refund_id offset 0) f
     where c.from_status = 'Unknown' and c.at >= since
    union all
    select 'withdrawal', w.withdrawal_id::text, w.withdrawal_id::text, w.created_at, w.completed_at, w.status, w.reference, null,
           w.amount_minor, w.currency, 'withdrawal', w.withdrawal_id::text
      from tekil.withdrawal w
     where w.created_at >= since - interval '31 days' and w.completed_at >= since
       and exists (select from tekil.key_event k
                    where (k.merchant_id, k.idempotency_key, k.operation_id) = (w.merchant_id, w.idempotency_key, w.withdrawal_id)
                      and k.kind = 'withdrawal' and (k.facts ->> 'step' = 'resolved'
                          or k.facts ->> 'status' = 'Unknown' and k.facts ->> 'code' is distinct from 'pending'))
    union all
    select 'case', c.case_id::text, c.case_id::text, c.opened_at, c.resolved_at, c.state, c.kind, jsonb_build_object('caseId', c.case_id),
           c.at_risk_minor, c.currency, 'case', c.case_id::text
      from tekil.reconciliation_case c where c.state <> 'open' and not c.is_refund_due and c.resolved_at >= since
    union all
    select 'dispute', d.dispute_id::text, d.dispute_id::text, d.opened_at, d.closed_at, d.status,
           (select p.invoice_id from tekil.payment p where p.operation_id = d.operation_id), null, d.amount_minor, d.currency,
           'dispute', d.dispute_id::text
      from tekil.dispute d where d.status <> 'open' and d.closed_at >= since
    union all
    select 'request', r.request_id::text, r.request_id::text, r.created_at, case when not s.is_open then r.updated_at end, r.state, r.kind, null,
           case when r.kind <> 'change_limit' then r.amount_minor end, r.currency, 'request', r.request_id::text
      from tekil.action_request r join tekil.action_state s on s.state = r.state
     where (s.is_open or r.updated_at >= since) and r.state <> 'pending' and r.request_id not in (select x.request_id from tekil.returned_request x)
    union all
    select 'alarm', md5(concat_ws(' ', a.kind, a.subject, a.began_at, a.cleared_at)), null, a.began_at, a.cleared_at, null, a.kind,
           jsonb_build_object('subject', a.subject, 'priority', a.priority, 'thousandths', (a.value * 1000)::bigint,
               'threshold', a.threshold, 'cause', a.cause), null, null, null, null
      from (select x.kind, x.subject, x.priority, x.value, x.threshold, x.cause,
                   timestamptz 'epoch' + interval '1 microsecond' * x.began_us as began_at, null::timestamptz as cleared_at
              from console.active_alarms() x
            union all
            select x.kind, x.subject, x.priority, x.peak, x.threshold, x.cause, x.began_at, x.cleared_at
              from tekil.alarm x where x.raised_at is not null and x.cleared_at >= since) a;
end
$$;
revoke all on function console.handover(timestamptz) from public;
grant execute on function console.handover(timestamptz) to tekil_support, tekil_auditor, tekil_admin;
