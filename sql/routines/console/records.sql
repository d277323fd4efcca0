-- One record for every kind of operation.

-- Every payment, refund, transfer, withdrawal and dispute, by (created_at, record_id) within one kind. `reference` is the invoice, or
-- a transfer's or withdrawal's own. Each branch reads one table without a join, so that a list keeps that table's index.
create view console.record as
select x.kind, x.record_id, x.payment_id, x.status, x.shown_status, x.amount_minor, x.requested_minor, x.currency, c.exponent,
       x.reference, x.idempotency_key, x.merchant_id, m.name as merchant, v.name as provider, x.provider_reference, x.account_id,
       x.to_account_id, x.failure_code, x.unknown_reason, x.reason,
       case when (select console.reads_customers()) then x.destination else '•••' || right(x.destination, 2) end as destination,
       case when (select console.reads_customers()) then x.description end as description,
       x.created_at, (extract(epoch from x.created_at) * 1000000)::bigint as created_us,
       (extract(epoch from x.completed_at) * 1000000)::bigint as completed_us,
       (extract(epoch from x.returned_at) * 1000000)::bigint as returned_us,
       (extract(epoch from x.deadline_at) * 1000000)::bigint as deadline_us
  from (select 'payment' as kind, p.operation_id as record_id, p.operation_id as payment_id, coalesce(p.stage, p.status) as status,
               console.payment_summary(p.operation_id) ->> 'shown_status' as shown_status,
               (console.payment_summary(p.operation_id) ->> 'amount_minor')::bigint as amount_minor, p.amount_minor as requested_minor,
               p.currency, p.invoice_id as reference, p.idempotency_key collate "default" as idempotency_key, p.merchant_id, p.provider_id,
               p.provider_reference, p.account_id, p.collection_account_id as to_account_id,
               coalesce(p.decline_code, p.failure_code) as failure_code, p.unknown_reason, null::text as reason, null::text as destination,
               p.description, p.created_at, p.completed_at, null::timestamptz as returned_at, null::timestamptz as deadline_at
          from tekil.payment p
        union all
        select 'refund', f.refund_id, f.operation_id, f.status,
               case when f.status <> 'Failed' and f.reversed_at is null then f.status
                    when (select k.outcome from tekil.correction k where k.object_id = f.refund_id order by k.sequence desc limit 1) = 'Completed'
                        then 'CorrectedCompleted' else 'Failed' end,
               coalesce((select k.amount_minor from tekil.correction k where k.object_id = f.refund_id order by k.sequence desc limit 1), f.amount_minor),
               f.amount_minor, f.currency, (select p.invoice_id from tekil.payment p where p.operation_id = f.operation_id),
               f.merchant_key collate "default", f.merchant_id, f.provider_id, f.provider_reference, f.account_id,
               (select p.account_id from tekil.payment p where p.operation_id = f.operation_id),
               case when f.reversed_at is null then coalesce(f.decline_code, f.failure_code) else 'refund_reversed' end, f.unknown_reason,
               null::text, null::text, f.reason, f.created_at, f.completed_at, f.reversed_at, null::timestamptz
          from tekil.refund f
        union all
        select 'transfer', t.transfer_id, null::uuid, t.status, t.status, t.amount_minor, t.amount_minor, t.currency, t.reference,
               t.idempotency_key, t.merchant_id, null::bigint, null::text, t.from_account_id, t.to_account_id,
               case t.status when 'Failed' then 'insufficient_funds' end, null::text, null::text, null::text, t.description, t.created_at,
               t.created_at, null::timestamptz, null::timestamptz
          from tekil.merchant_transfer t
        union all
        select 'withdrawal', w.withdrawal_id, null::uuid, w.status,
               case when w.approval = 'pending' then 'AwaitingApproval'
                    when w.status = 'Completed' and w.returned_at is not null then 'Returned'
                    else coalesce((select case when k.outcome in (w.status, 'Returned') then k.outcome else 'Corrected' || k.outcome end
                                     from tekil.correction k where k.object_id = w.withdrawal_id order by k.sequence desc limit 1), w.status) end,
               coalesce((select k.amount_minor from tekil.correction k where k.object_id = w.withdrawal_id order by k.sequence desc limit 1), w.amount_minor),
               w.amount_minor, w.currency, w.reference, w.idempotency_key, w.merchant_id, w.provider_id, w.provider_reference,
               w.account_id, null::bigint, coalesce(w.decline_code, w.failure_code), w.unknown_reason, w.return_code, w.destination,
               w.description, w.created_at, w.completed_at, w.returned_at, null::timestamptz
          from tekil.withdrawal w
        union all
        select 'dispute', d.dispute_id, d.operation_id, d.status,
               case when d.status = 'open' and d.is_answered then 'UnderReview'
                    when d.status = 'open' and d.is_inquiry then 'Inquiry'
                    when d.status = 'won' and d.is_inquiry then 'Closed' else initcap(d.status collate "C") collate "default" end,
               d.amount_minor, d.amount_minor, d.currency, (select p.invoice_id from tekil.payment p where p.operation_id = d.operation_id),
               null::text, (select p.merchant_id from tekil.payment p where p.operation_id = d.operation_id), d.provider_id, d.reference,
               (select p.collection_account_id from tekil.payment p where p.operation_id = d.operation_id), null::bigint, null::text,
               null::text, d.reason, null::text, null::text, d.opened_at, d.closed_at, null::timestamptz, d.evidence_due_at
          from tekil.dispute d) x
  join tekil.merchant m on m.merchant_id = x.merchant_id
  join tekil.currency c on c.code = x.currency
  left join tekil.provider v on v.provider_id = x.provider_id;
grant select on console.record to tekil_support, tekil_auditor, tekil_admin;

-- A row of console.record with what only the record itself shows, or null. next_action is approval, confirm_match, mark_executed,
-- mark_not_executed, check_line, inquiry, wait_for_file, contact_provider, transit, provider, customer, capture, refund_extra, refund_again or
-- submit_evidence. `actions` is console.record_actions. invoice_payment is the later payment that now holds a failed one's invoice.
create function console.record_of(id uuid) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
declare
    r console.record;
    waiting console.inbox;
    more jsonb := '{}';
    evidence jsonb;
    actions jsonb;
    lead jsonb;
begin
    select * into r from console.record x where x.record_id = id;
    if not found then
        return null;
    end if;
    if r.status in ('Unknown', 'open') then
        select * into waiting from console.inbox i where i.record_id = id;
    end if;
    if r.kind = 'payment' then
        select jsonb_build_object('payment_type', p.payment_type, 'customer_id', p.customer_id, 'decline_code', p.decline_code,
                   'source', p.source, 'cost', console.payment_summary(id), 'invoice_payment', (
                       select to_jsonb(o) from tekil.invoice_payments(id) x
                        cross join lateral (select * from console.record y where y.record_id = x.operation_id offset 0) o
                        where (p.ledger_status = 'Failed' or r.shown_status = 'CorrectedFailed') and x.status <> 'Failed'
                          and o.shown_status <> 'CorrectedFailed' limit 1))
          into more from console.payment p where p.operation_id = id;
    elsif r.kind = 'dispute' then
        select jsonb_build_object('dispute', to_jsonb(d)) into more from console.dispute d where d.dispute_id = id;
    end if;
    evidence := case when r.kind in ('payment', 'refund', 'withdrawal') then console.outcome_evidence(id) end;
    actions := console.record_actions(to_jsonb(r) || more, evidence);
    lead := jsonb_path_query_first(actions, '$[*] ? (exists (@.step)).step');
    return to_jsonb(r) || more || jsonb_build_object(
        'actions', actions,
        'revision', console.revision(id),
        'explanation', coalesce((select jsonb_build_object('last_decline_code', s.last_decline_code, 'instalments', s.instalments)
                                   from tekil.staged_payment s where s.payment_id = id), '{}')
            || coalesce((select jsonb_build_object('code', e.code, 'request_id', e.request_id,
                                    'message', case when console.reads_customers() then e.message end)
                           from tekil.provider_error e where e.object_id = id), '{}')
            || jsonb_strip_nulls(jsonb_build_object('order_number', tekil.sent_order_number(id),
                                                    'authorization_code', tekil.authorization_code(id)))
            || coalesce((select jsonb_build_object('pending_reason', n.reason, 'overdue_us', (extract(epoch from n.overdue_at) * 1000000)::bigint)
                           from tekil.pending_operation n where r.status = 'Unknown' and n.id = r.record_id), '{}'),
        'outcome_source', case when r.kind = 'transfer' then 'engine' else tekil.outcome_source(id) end,
        'open_kind', (select k.kind from tekil.idempotency_record k where r.status = 'Unknown' and k.operation_id = tekil.open_step(id)),
        'evidence', evidence,
        'outcomes', case when r.status = 'Unknown' then console.fitting_outcomes(id) end,
        'waiting', case when waiting.item_id is not null then to_jsonb(waiting) end,
        'next_action', case
            when waiting.details ->> 'request_id' is not null or r.shown_status = 'AwaitingApproval' then 'approval'
            when r.status = 'Unknown' and waiting.item_id is null then 'transit'
            when lead is not null then lead #>> '{}'
            when r.status = 'Unknown' and evidence @? '$[*] ? (@.source == "suggested_match")' then 'check_line'
            when r.status = 'Unknown' and (waiting.details -> 'can_ask')::boolean then 'inquiry'
            when r.status = 'Unknown' and waiting.opened_at > statement_timestamp() - interval '24 hours' and 'wait_for_file' = (
                select console.steps_without_evidence() ->> v.provider_id::text from tekil.provider v where v.name = r.provider)
                then 'wait_for_file'
            when r.status = 'Unknown' then 'contact_provider'
            when r.status = 'Processing' then 'provider'
            when r.status = 'AwaitingCustomer' then 'customer'
            when r.status = 'Authorized' then 'capture'
            when r.shown_status ~ 'ButCharged|Twice|Times' then 'refund_extra'
            when r.shown_status in ('Open', 'Inquiry') then 'submit_evidence' end);
end
$$;
grant execute on function console.record_of(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The events of a record, in no order. A payment also has the requests under the keys of its refunds, captures and cancellations, whose
-- facts name that operation in `of`, and an event invoice_payment for each other payment of its invoice. A request that got the stored
-- response has its responseStatus while the key is kept. The events `report` and `correction` show how the provider revised it,
-- `line` its settlement lines, and `dispute` the course of its disputes.
create function console.record_history(id uuid)
    returns table (kind text, facts jsonb, at_us bigint, event_id bigint, operation_id uuid, instance_id uuid, idempotency_key text,
                   merchant_name text)
    language plpgsql stable security definer
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
#variable_conflict use_column
declare
    r record;
begin
    select x.kind, x.merchant_id, x.merchant, x.idempotency_key, x.payment_id into r from console.record x where x.record_id = id;
    if not found then
        return;
    elsif r.kind = 'dispute' then
        return query select 'dispute', d.facts, (extract(epoch from d.at) * 1000000)::bigint, d.place, id, null::uuid, null::text, r.merchant
                       from tekil.dispute_events(r.payment_id) d where d.dispute_id = id;
        return;
    end if;
    return query
    with child (child_id, kind, key, at) as materialized (
        (select f.refund_id, 'refund', f.merchant_key collate "default", f.created_at from tekil.refund f
          where f.operation_id = r.payment_id and record_history.id in (f.operation_id, f.refund_id) and f.merchant_key is not null
          order by f.created_at desc limit 50)
        union all
        (select o.operation_id, o.kind, o.merchant_key, o.created_at from tekil.payment_step o
          where o.payment_id = id and o.operation_id <> id and o.merchant_key is not null order by o.created_at desc limit 50)),
    event as (
        select e.* from console.key_requests(r.merchant_id, r.idempotency_key) e where r.kind <> 'refund'
        union all
        select e.kind, e.facts, e.at_us, e.event_id, id, e.instance_id, r.idempotency_key, e.merchant_name
          from tekil.payment p cross join lateral console.key_requests(p.merchant_id, p.idempotency_key) e
         where r.kind = 'refund' and p.operation_id = r.payment_id and e.facts ->> 'refundId' = id::text
        union all
        select 'claimed', jsonb_build_object('of', c.kind), (extract(epoch from c.at) * 1000000)::bigint, 0, c.child_id, null, c.key, r.merchant
          from child c
        union all
        select e.kind, e.facts || jsonb_build_object('of', c.kind), e.at_us, e.event_id, c.child_id, e.instance_id, e.idempotency_key, e.merchant_name
          from child c cross join lateral console.key_requests(r.merchant_id, c.key) e
         where e.kind in ('replay', 'duplicate', 'mismatch', 'refusal', 'refused')
        union all
        select 'invoice_payment', jsonb_build_object('status', coalesce(o.stage, o.status), 'currency', o.currency,
                                                     'netMinor', (tekil.payment_cost(o)).net_minor),
               (extract(epoch from o.created_at) * 1000000)::bigint, 0, o.operation_id, null, o.idempotency_key collate "default", r.merchant
          from tekil.invoice_payments(id) o
        union all
        -- A report that agrees with the record matters only after one that did not.
        select 'report', jsonb_strip_nulls(jsonb_build_object('report', j.report, 'verdict', j.verdict, 'amountMinor', j.amount_minor,
                   'providerReference', j.reference, 'of', case when j.kind in ('refund', 'capture', 'cancellation') then j.kind end)),
               (extract(epoch from j.at) * 1000000)::bigint, 0, id, null, r.idempotency_key, r.merchant
          from (select x.*, bool_or(x.verdict = 'contradiction') over (partition by x.object_id order by x.at) as was_contradicted
                  from tekil.judged_report x where x.owner_id = coalesce(r.payment_id, id) and id in (x.owner_id, x.object_id)) j
         where j.verdict in ('contradiction', 'stale') or j.verdict = 'repeat' and j.was_contradicted and j.report in ('executed', 'declined')
        union all
        select 'correction', jsonb_build_object('outcome', c.outcome, 'amountMinor', c.amount_minor), (extract(epoch from c.at) * 1000000)::bigint,
               0, id, null, r.idempotency_key, r.merchant
          from tekil.correction c where c.object_id = id
        union all
        select 'line', l.facts, (extract(epoch from l.at) * 1000000)::bigint, l.place, id, null, r.idempotency_key, r.merchant
          from tekil.settled_events(r.kind, id, r.payment_id) l
        union all
        select 'dispute', d.facts, (extract(epoch from d.at) * 1000000)::bigint, d.place, id, null, r.idempotency_key, r.merchant
          from tekil.dispute_events(id) d)
    select e.kind, e.facts || case when e.kind in ('claimed', 'replay') then jsonb_strip_nulls(jsonb_build_object('responseStatus', (
               select k.response_status from tekil.idempotency_record k where k.operation_id = e.operation_id))) else '{}' end,
           e.at_us, e.event_id, e.operation_id, e.instance_id, e.idempotency_key, e.merchant_name
      from event e
     where case e.kind when 'lease_lost' then e.facts ? 'attempt' or not exists (select from event o where o.kind = 'report')
                       -- A line that decided something already has an event.
                       when 'line' then not exists (select from event o where o.kind = 'settlement'
                           and (o.facts -> 'file', o.facts -> 'physicalLine') = (e.facts -> 'file', e.facts -> 'physicalLine'))
                       else true end;
end
$$;
grant execute on function console.record_history(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The records that belong to a record. `kind` is source or target (an account), the kind of another record, invoice_payment, request,
-- case, line, bank_entry, payout or message. `name` is an account's owner, a reference, the kind of a request, case or message, or a
-- file's name. For a line, `target` is its file and `state` its number.
create function console.record_links(id uuid)
    returns table (kind text, target text, name text, state text, amount_minor bigint, currency text)
    language plpgsql stable security definer rows 10
    set search_path = pg_catalog
    set plan_cache_mode = force_generic_plan
    set jit = off
as $$
#variable_conflict use_column
declare
    r record;
begin
    select x.kind, x.payment_id, x.account_id, x.to_account_id into r from console.record x where x.record_id = id;
    return query
    select s.kind, a.account_id::text, a.owner_name, null::text, null::bigint, null::text
      from (values ('source', r.account_id), ('target', r.to_account_id)) s (kind, account_id)
     cross join lateral (select * from console.account x where x.account_id = s.account_id offset 0) a;
    if r.kind = 'withdrawal' then
        return query select w.kind, w.target, coalesce(w.file_name, w.code), w.state, w.amount_minor, w.currency
                       from console.withdrawal_links(id) w;
    end if;
    if r.payment_id is null then
        return;
    end if;
    return query
    select coalesce(n.kind, o.kind), o.record_id::text, o.reference, o.shown_status, o.amount_minor, o.currency
      from (select null, r.payment_id where r.payment_id <> id
            union all
            (select null, f.refund_id from tekil.refund f where f.operation_id = id order by f.created_at desc limit 20)
            union all
            select null, d.dispute_id from tekil.dispute d where d.operation_id = id
            union all
            select 'invoice_payment', p.operation_id from tekil.invoice_payments(id) p) n (kind, other_id)
     cross join lateral (select * from console.record x where x.record_id = n.other_id offset 0) o;
    return query
    (select 'request', q.request_id::text, q.kind, q.state, null::bigint, null::text from tekil.action_request q
      where q.request_id = any (array(select x.request_id from tekil.payment_request x where x.operation_id in (id, r.payment_id)))
        and case r.kind when 'refund' then q.refund_id = id or q.object_id = id::text or q.operation_id is null
                        when 'dispute' then q.kind = 'record_dispute' else true end
      order by q.created_at desc limit 20)
    union all
    (select 'case', c.case_id::text, c.kind, c.state, null, null from tekil.reconciliation_case c
      where c.operation_id = r.payment_id order by c.case_id desc limit 20);
    return query
    with line as materialized (
        select l.file_id, l.physical_line, l.amount_minor, l.currency, l.provider_id, l.value_date,
               l.other_refs ->> 'payout' as payout
          from tekil.settlement_line l
         where l.payment_id = r.payment_id
           and case r.kind when 'refund' then l.refund_id = id when 'dispute' then l.kind like 'chargeback%' else true end
         order by l.line_id limit 20)
    select 'line', l.file_id::text, (select f.name from tekil.settlement_file f where f.file_id = l.file_id), l.physical_line::text,
           l.amount_minor, l.currency
      from line l
    union all
    select distinct 'payout', p.payout_id::text, p.names[1], null, p.amount_minor, p.currency
      from line l
     cross join lateral (select x.*, count(*) over () as fitting from tekil.payout x
                          where x.provider_id = l.provider_id
                            and (x.names[1] = l.payout or l.payout is null and x.file_id = l.file_id and x.pays_on = l.value_date)) p
     where p.fitting = 1;
end
$$;
grant execute on function console.record_links(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The ids under which a record of any kind is posted, if it is.
create function console.record_transactions(id uuid) returns setof uuid
    language plpgsql stable security definer rows 2
    set search_path = pg_catalog
as $$
begin
    return query
    select t from console.payment_transactions(id) t
    union select p.transaction_id from tekil.withdrawal_posting p where p.withdrawal_id = id
    union select b.transaction_id from tekil.refund f join tekil.case_booking b on (b.operation_id, b.refund_id) = (f.operation_id, f.refund_id)
           where f.refund_id = id
    union select p.transaction_id from tekil.dispute_posting p where p.dispute_id = id;
end
$$;
grant execute on function console.record_transactions(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- What the provider's later reports have done to a payment, refund or withdrawal: the money that its open cases put in doubt and
-- hold, and its latest correction. With `of_case`, only that case's money counts, and `id` may be null. Null if there is neither.
create function console.revision(id uuid, of_case bigint default null) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    payment constant uuid := (select f.operation_id from tekil.refund f where f.refund_id = id);
    corrected constant tekil.correction := tekil.current_correction(
        coalesce(id, (select coalesce((c.facts ->> 'refundId')::uuid, c.subject) from tekil.reconciliation_case c where c.case_id = of_case)));
begin
    return (
        select jsonb_strip_nulls(jsonb_build_object('doubted_minor', h.doubted, 'held_minor', h.held, 'account_id', h.account,
                   'outcome', corrected.outcome, 'amount_minor', corrected.amount_minor,
                   'corrected_us', (extract(epoch from corrected.at) * 1000000)::bigint, 'currency', u.code, 'exponent', u.exponent))
          from (select sum(x.wanted_minor) as doubted, sum(x.held_minor) as held, min(x.account_id) as account, min(c.currency) as currency
                  from tekil.reconciliation_case c join tekil.case_hold x using (case_id)
                 where c.case_id = of_case or c.operation_id = id or c.operation_id is null and c.subject = id
                    or c.operation_id = payment and c.facts ->> 'refundId' = id::text) h
          join tekil.currency u on u.code = coalesce(h.currency, corrected.currency));
end
$$;
grant execute on function console.revision(uuid, bigint) to tekil_support, tekil_auditor, tekil_admin;

-- Who decided an operation's outcome: provider, settlement, operator or engine.
create function console.outcome_source(id uuid) returns text
    language sql stable security definer cost 1000
    set search_path = pg_catalog
as $$
    select tekil.outcome_source(id)
$$;
grant execute on function console.outcome_source(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- A payment's shown status, effective amount and cost. See tekil.payment_summary.
create function console.payment_summary(id uuid) returns jsonb
    language plpgsql stable security definer cost 1000
    set search_path = pg_catalog
as $$
begin
    return (select tekil.payment_summary(p) from tekil.payment p where p.operation_id = id);
end
$$;
grant execute on function console.payment_summary(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The requests that were sent to providers for operations of every kind, and their responses.
create view console.operation_attempt as
select a.operation_id, a.attempt, a.state, a.http_status, a.why, v.name as provider, a.instance_id,
       case when console.reads_customers() then coalesce(a.request_body, console.derived_body(a.operation_id, 'charge')) end as request_body,
       case when console.reads_customers() then
           case when a.is_derived then console.derived_body(a.operation_id, 'capture') -- operators may not call what derives it
                else (select s.answer_body from tekil.stored_attempt s where s.operation_id = a.operation_id and s.attempt = a.attempt) end
       end as answer_body,
       (extract(epoch from a.started_at) * 1000000)::bigint as started_us,
       (extract(epoch from a.ended_at) * 1000000)::bigint as ended_us,
       (extract(epoch from a.send_before) * 1000000)::bigint as send_before_us,
       -- A call without a response ends before its timeout only if the connection ends.
       a.why = 'no_answer' and a.ended_at < a.started_at + interval '0.9 milliseconds' * v.timeout_ms as connection_closed
  from tekil.provider_attempt a join tekil.provider v on v.provider_id = a.provider_id;
grant select on console.operation_attempt to tekil_support, tekil_auditor, tekil_admin;

-- The available and reserved money of an operation's account just before its reservation, just after it, and after its end, counted back
-- from the account's balance. No rows if it reserved nothing, or if the account has had more than 5,000 entries since.
create function console.balances_around(id uuid)
    returns table (place int, moment text, available_minor bigint, reserved_minor bigint)
    language plpgsql stable security definer rows 3
    set search_path = pg_catalog
    set enable_seqscan = off
    set jit = off
as $$
declare
    held record;
    just_before timestamptz;
begin
    select r.account_id, r.created_at, r.ended_at into held from tekil.balance_reservation r where r.operation_id = id;
    just_before := held.created_at - interval '1 microsecond';
    if not found or exists (select from tekil.ledger_entry e
                             where e.account_id = held.account_id and e.posted_at > just_before offset 5000) then
        return;
    end if;
    return query
    with change as materialized (select * from tekil.account_changes(held.account_id, just_before))
    select m.place, m.moment, (b.available_minor - later.available)::bigint, (b.reserved_minor - later.reserved)::bigint
      from (select * from tekil.account_balance x where x.account_id = held.account_id offset 0) b
     cross join (values (1, 'before', just_before), (2, 'during', held.created_at), (3, 'after', held.ended_at)) m (place, moment, at)
     cross join lateral (select coalesce(sum(c.posted - c.reserved), 0) as available, coalesce(sum(c.reserved), 0) as reserved
                           from change c where c.at > m.at) later
     where m.at is not null;
end
$$;
grant execute on function console.balances_around(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The invoice of another charge to a payment's customer that has the same amount and is less than a day apart, or null. It is the finding
-- `similar` of console.customer_findings for one payment, where neither charge has been returned in full.
create function console.similar_invoice(id uuid) returns text
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    own tekil.payment;
    charged bigint;
    c tekil.customer;
begin
    select * into own from tekil.payment p where p.operation_id = id and p.status = 'Completed';
    charged := coalesce(own.captured_minor, own.amount_minor);
    if not found or own.refunded_minor + own.charged_back_minor >= charged then
        return null;
    end if;
    c := tekil.customer_of('payment/' || id);
    return (select o.invoice_id
              from tekil.customer_payments(c, own.created_at - interval '24 hours', own.created_at + interval '24 hours') p
             cross join lateral (select (p.paid).*) o
             where c.customer_id is not null and o.operation_id <> id and o.status = 'Completed' and o.currency = own.currency
               and coalesce(o.captured_minor, o.amount_minor) = charged and o.refunded_minor + o.charged_back_minor < charged
             order by abs(extract(epoch from o.created_at - own.created_at)) limit 1);
end
$$;
grant execute on function console.similar_invoice(uuid) to tekil_support, tekil_auditor, tekil_admin;
