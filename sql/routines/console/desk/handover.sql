-- needs: console/version console/alarms/active_alarms overview/open_withdrawal overview/unknown_staged_payment
-- The work that still waits, and the work that closed since a given time. `kind` is payment, refund, withdrawal (each while
-- Unknown), case, dispute, request or alarm. record_id opens the record on its page, and (desk_kind, desk_id) finds its notes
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
    select 'payment', u.operation_id || u.suffix, u.operation_id::text, u.opened_at, u.closed_at, u.status, p.invoice_id, null::jsonb,
           p.amount_minor, p.currency, 'payment', u.operation_id::text
      from (select r.operation_id, '' as suffix, r.created_at as opened_at, null::timestamptz as closed_at, 'Unknown' as status
              from tekil.idempotency_record r where r.status = 'Unknown' and r.kind = 'payment'
            union all
            select s.operation_id, '', s.since, null, 'Unknown' from tekil.unknown_staged_payment s
            union all
            select c.operation_id, '/' || c.version,
                   (select b.at from tekil.payment_state_change b
                     where b.operation_id = c.operation_id and b.version < c.version order by b.version desc limit 1), c.at, c.to_status
              from tekil.payment_state_change c where c.from_status = 'Unknown' and c.at >= since) u
     cross join lateral (select * from tekil.payment x where x.operation_id = u.operation_id offset 0) p
    union all
    select 'refund', f.refund_id::text, f.operation_id::text, f.created_at, u.closed_at, u.status,
           (select p.invoice_id from tekil.payment p where p.operation_id = f.operation_id), null, f.amount_minor, f.currency,
           'payment', f.operation_id::text
      from (select x.refund_id, null::timestamptz as closed_at, x.status from tekil.refund x where x.status = 'Unknown'
            union all
            select c.refund_id, c.at, c.to_status from tekil.refund_state_change c where c.from_status = 'Unknown' and c.at >= since) u
     cross join lateral (select * from tekil.refund x where x.refund_id = u.refund_id offset 0) f
    union all
    -- A payout in transit is Unknown too, but needs nobody until it is overdue.
    select 'withdrawal', w.withdrawal_id::text, w.withdrawal_id::text, w.created_at, w.completed_at, w.status, w.reference, null,
           w.amount_minor, w.currency, 'withdrawal', w.withdrawal_id::text
      from (select o.withdrawal_id from tekil.open_withdrawal o
             where o.status = 'Unknown' and (not o.is_in_transit or o.alarm_at <= statement_timestamp())
            union all
            select x.withdrawal_id from tekil.withdrawal x
             where x.created_at >= since - interval '31 days' and x.completed_at >= since
               and exists (select from tekil.key_event k
                            where (k.merchant_id, k.idempotency_key, k.operation_id) = (x.merchant_id, x.idempotency_key, x.withdrawal_id)
                              and k.kind = 'withdrawal' and (k.facts ->> 'step' = 'resolved'
                                  or k.facts ->> 'status' = 'Unknown' and k.facts ->> 'code' is distinct from 'pending'))) u
     cross join lateral (select * from tekil.withdrawal x where x.withdrawal_id = u.withdrawal_id offset 0) w
    union all
    select 'case', c.case_id::text, c.case_id::text, c.opened_at, case when c.state <> 'open' and not c.is_refund_due then c.resolved_at end,
           c.state, c.kind, jsonb_build_object('caseId', c.case_id), c.at_risk_minor, c.currency, 'case', c.case_id::text
      from tekil.reconciliation_case c where c.state = 'open' or c.is_refund_due or c.resolved_at >= since
    union all
    select 'dispute', d.dispute_id::text, d.dispute_id::text, d.opened_at, case when d.status <> 'open' then d.closed_at end, d.status,
           (select p.invoice_id from tekil.payment p where p.operation_id = d.operation_id), null, d.amount_minor, d.currency,
           'payment', d.operation_id::text
      from tekil.dispute d where d.status = 'open' or d.closed_at >= since
    union all
    select 'request', r.request_id::text, r.request_id::text, r.created_at, case when not s.is_open then r.updated_at end, r.state, r.kind, null,
           case when r.kind <> 'change_limit' then r.amount_minor end, r.currency, 'request', r.request_id::text
      from tekil.action_request r join tekil.action_state s on s.state = r.state where s.is_open or r.updated_at >= since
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
