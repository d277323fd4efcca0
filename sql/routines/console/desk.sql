-- Assignments, notes and the handover.

-- Assigns a payment or a case to the caller.
create function console.take(client_action_id uuid, kind text, id text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.take', jsonb_build_array(kind, id));
begin
    if answer is null then
        answer := tekil.take(tekil.caller(), kind, id);
        perform tekil.end_act(client_action_id, 'desk.take', concat(kind, ' ', id), answer,
            '{}');
    end if;
    return answer;
end
$$;
grant execute on function console.take(uuid, text, text) to tekil_operations;

-- Requests an immediate status inquiry for an Unknown payment.
create function console.ask_now(client_action_id uuid, id text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.ask_now', jsonb_build_array(id));
begin
    if answer is null then
        answer := tekil.ask_now(tekil.caller(), id);
        perform tekil.end_act(client_action_id, 'desk.ask_now', concat('payment ', id), answer,
            '{}');
    end if;
    return answer;
end
$$;
grant execute on function console.ask_now(uuid, text) to tekil_operations;

-- The assignee of each item.
create view console.desk_item as
select t.kind, t.object_id, o.login as taken_by, t.operator_id = (select m.operator_id from tekil.bound_operator m where m.login = session_user) as is_mine,
       (extract(epoch from t.at) * 1000000)::bigint as taken_us
  from tekil.desk_take t join tekil.operator o on o.operator_id = t.operator_id;
grant select on console.desk_item to tekil_support, tekil_auditor, tekil_admin;

-- Reassigns one of the caller's items to another operator. A null login unassigns it.
create function console.hand_over(client_action_id uuid, kind text, id text, login text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.hand_over', jsonb_build_array(kind, id, login));
begin
    if answer is null then
        answer := tekil.hand_over(tekil.caller(), kind, id, login);
        perform tekil.end_act(client_action_id, 'desk.hand_over', concat(kind, ' ', id), answer,
            jsonb_build_object('to', left(login, 100)));
    end if;
    return answer;
end
$$;
grant execute on function console.hand_over(uuid, text, text, text) to tekil_operations;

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
    select w.kind, w.object_id, case when w.kind in ('refund', 'failed_refund', 'referral') then w.payment_id::text else w.object_id end,
           w.opened_at, null::timestamptz,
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
grant execute on function console.handover(timestamptz) to tekil_support, tekil_auditor, tekil_admin;

-- Operators' notes. Support reads only its own, and the replies that ended referrals.
create view console.note as
select n.note_id, n.kind, n.object_id,
       case when console.reads_customers() or o.login = session_user
                 or (n.object_id, n.at) in (select u.payment_id::text, u.closed_at from tekil.follow_up u
                                             where u.kind = 'referral' and u.closed_at is not null)
            then n.note end as note, o.login as written_by,
       (extract(epoch from n.at) * 1000000)::bigint as at_us, n.at
  from tekil.desk_note n join tekil.operator o on o.operator_id = n.operator_id;
grant select on console.note to tekil_support, tekil_auditor, tekil_admin;

-- Writes a note to a payment, a withdrawal, a case, a request or the handover.
create function console.note(client_action_id uuid, kind text, id text, note text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.note', jsonb_build_array(kind, id, note.note));
begin
    if answer is null then
        answer := tekil.note(tekil.caller(), kind, id, note.note);
        perform tekil.end_act(client_action_id, 'desk.note', concat(kind, ' ', id), answer,
            '{}');
    end if;
    return answer;
end
$$;
grant execute on function console.note(uuid, text, text, text) to tekil_operations;

-- Adds a note to a payment and puts the payment in operations' inbox.
create function console.refer(client_action_id uuid, payment_id text, note text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.refer', jsonb_build_array(payment_id, note));
begin
    if answer is null then
        answer := tekil.refer(tekil.caller(), payment_id, note);
        perform tekil.end_act(client_action_id, 'desk.refer', concat('payment ', payment_id), answer, '{}');
    end if;
    return answer;
end
$$;
grant execute on function console.refer(uuid, text, text) to tekil_support;

-- One action on up to 1,000 payments: take, hand_over, note, dismiss or ask_now. `words` is the new assignee (null
-- unassigns), the note, or the reason for dismissing. The result's facts count the payments that were changed, and say
-- why the others were not.
create function console.work_on_payments(client_action_id uuid, act text, ids text[], words text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    said jsonb := tekil.begin_act(client_action_id, 'desk.payments', jsonb_build_array(act, ids, words));
begin
    if said is null then
        said := tekil.work_on_payments(tekil.caller(), client_action_id, act, ids, words);
        update tekil.client_action c set answer = said
         where c.client_action_id = work_on_payments.client_action_id;
    end if;
    return said;
end
$$;
grant execute on function console.work_on_payments(uuid, text, text[], text) to tekil_operations;
