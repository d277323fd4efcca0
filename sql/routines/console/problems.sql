-- One problem is one row of the Inbox page. The rows of tekil.waiting_item that concern the same payment, withdrawal,
-- payout or file are one problem, and so is the request that would end it. See sql/routines/admin/inbox.md.
--
-- Small sets are looked up in JSON maps and not joined: their sizes cannot be estimated, and a wrong plan would be
-- quadratic during an outage.

-- Every waiting item with its `problem`. The item of the lowest `rank` names the problem, and a request among its items
-- says who must act. Items with the same `cluster` are alike and are worked on together. `detail` is an Unknown
-- operation's evidence (suggested, listed, absent, similar, none), or else what sets the item's title apart.
create function console.problem_items()
    returns table (item_id text, kind text, object_id text, payment_id uuid, opened_at timestamptz,
        deadline_at timestamptz, amount_minor bigint, currency text, exponent int, merchant text, provider text,
        reference text, idempotency_key text, cause text, detail text, step text, problem text, cluster text,
        rank int, is_critical boolean, assignee text, role text, is_mine boolean)
    language plpgsql stable security definer rows 2000
    set search_path = pg_catalog
    set jit = off
    set work_mem = '64MB'
as $$
#variable_conflict use_column
declare
    me constant tekil.operator := tekil.caller();
    desk_role constant text := case when exists (select from tekil.operator o
                                                  where o.role = 'operations' and not o.disabled)
                                    then 'operations' else 'finance' end;
    merchants constant jsonb := (select jsonb_object_agg(m.merchant_id, m.name) from tekil.merchant m);
    providers constant jsonb := (select jsonb_object_agg(v.provider_id, v.name) from tekil.provider v);
    operators constant jsonb := (select jsonb_object_agg(o.operator_id, o.login) from tekil.operator o
                                  where not o.disabled);
    exponents constant jsonb := (select jsonb_object_agg(c.code, c.exponent) from tekil.currency c);
    without_evidence constant jsonb := console.steps_without_evidence();
    evidence constant jsonb := console.file_evidence();
begin
    return query
    with task as materialized (select * from console.task_items()),
    operation as (
        select w.kind, w.object_id, w.payment_id, w.opened_at, w.amount_minor, w.currency, w.merchant_id, w.provider_id,
               w.reference, w.idempotency_key, w.cause,
               coalesce('payment/' || w.payment_id, 'withdrawal/' || w.object_id) as own
          from tekil.waiting_item w where w.kind in ('payment', 'refund', 'withdrawal') offset 0),
    judged as materialized (
        select o.*, (select jsonb_object_agg(t.problem, true) from task t) ? o.own is true as has_task,
               coalesce((select jsonb_object_agg(i.operation_id, t.problem) from task t
                          cross join lateral (select * from tekil.action_item x where x.state = 'waiting'
                                                 and x.request_id = tekil.uuid_of(t.object_id) offset 0) i
                          where t.kind = 'request' and t.cause like 'resolve\_many%') ->> o.object_id,
                        evidence #>> array[o.object_id, 'heldIn']) as covered_by,
               console.file_says(evidence, o.object_id, providers ->> o.provider_id::text, o.currency, o.amount_minor)
                   as says,
               floor(date_part('epoch', o.opened_at) / 600)::int as slot
          from operation o),
    -- An outage: operations of one provider with one cause, none more than ten minutes after the one before. No such
    -- gap fits into one ten-minute slot, so only the slots are sorted.
    slot as (
        select j.provider_id, j.kind, j.cause, j.says, j.slot,
               case when min(j.opened_at) - lag(max(j.opened_at)) over alike <= interval '10 minutes' then null
                    else min(j.opened_at) end as began_at
          from judged j where not j.has_task and j.covered_by is null
         group by 1, 2, 3, 4, 5
        window alike as (partition by j.provider_id, j.kind, j.cause, j.says order by j.slot)),
    outage as (
        select concat(s.slot, ' ', s.provider_id, s.kind, s.cause, s.says) as key,
               concat_ws('/', 'outage', s.provider_id, s.kind, s.cause, s.says,
                         floor(date_part('epoch', max(s.began_at) over alike) / 3600)) as cluster
          from slot s
        window alike as (partition by s.provider_id, s.kind, s.cause, s.says order by s.slot)),
    item as (
        select s.kind, s.object_id, s.payment_id, s.opened_at, s.opened_at + interval '24 hours' as deadline_at,
               s.amount_minor, s.currency, s.merchant_id, s.provider_id, s.reference, s.idempotency_key, s.cause,
               s.says as detail,
               case s.says when 'listed' then 'mark_executed' when 'absent' then 'mark_not_executed'
                           when 'similar' then 'check_line' when 'suggested' then 'confirm_match'
                           else without_evidence ->> s.provider_id::text end as step,
               case when s.has_task then s.own else coalesce(s.covered_by, s.own) end as problem,
               case when not s.has_task and s.covered_by is null then
                   (select jsonb_object_agg(g.key, g.cluster) from outage g)
                   ->> concat(s.slot, ' ', s.provider_id, s.kind, s.cause, s.says) end as cluster,
               case when not s.has_task and s.covered_by is not null then 20 when s.kind = 'refund' then 2
                    else 5 end as rank,
               false as is_critical, null::text as role, null::boolean as is_mine
          from judged s
        union all
        select t.* from task t)
    select i.kind || '/' || i.object_id, i.kind, i.object_id, i.payment_id, i.opened_at, i.deadline_at, i.amount_minor,
           i.currency, (exponents -> i.currency)::int, merchants ->> i.merchant_id::text,
           providers ->> i.provider_id::text, i.reference, i.idempotency_key, i.cause, i.detail,
           case when i.step = 'wait_for_file' and i.deadline_at < statement_timestamp() then 'contact_provider'
                else i.step end,
           i.problem, i.cluster, i.rank, i.is_critical, operators ->> a.operator_id::text, coalesce(i.role, desk_role),
           coalesce(i.is_mine, me.role = desk_role, false)
      from item i left join tekil.desk_take a on (a.kind, a.object_id) = (i.kind, i.object_id);
end
$$;
grant execute on function console.problem_items() to tekil_support, tekil_auditor, tekil_admin;

-- For each provider, what an Unknown operation waits for if no file mentions it.
create function console.steps_without_evidence() returns jsonb
    language sql stable
as $$
    select jsonb_object_agg(v.provider_id, case
               when v.can_inquiry or v.can_idempotent then 'inquiry'
               when v.settlement_profile is not null or v.settlement_folder is not null then 'wait_for_file'
               else 'contact_provider' end)
      from tekil.provider v
$$;

-- What settlement files say of the operations that they have not resolved, for console.file_says: {id: {says, heldIn}},
-- where heldIn is the problem of a file that awaits approval. Unmatched lines are in it by provider and amount.
create function console.file_evidence() returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    evidence jsonb;
begin
    select jsonb_object_agg(e.id, jsonb_strip_nulls(jsonb_build_object('says', e.says,
               'heldIn', case e.state when 'held' then 'file/' || e.file_id end)) order by e.says) into evidence
      from (select coalesce(c.refund_id, c.payment_id), 'absent', c.state, c.file_id
              from tekil.settlement_consequence c where c.line_id is null and c.state <> 'done'
            union all
            select coalesce(l.refund_id, l.withdrawal_id, l.payment_id), 'listed', c.state, c.file_id
              from tekil.settlement_consequence c
             cross join lateral (select * from tekil.settlement_line x where x.line_id = c.line_id offset 0) l
             where (c.state = 'held' or c.state = 'pending' and c.line_id is not null)
               and (l.kind in ('sale', 'withdrawal') or l.kind = 'refund' and l.refund_id is not null)
           ) e (id, says, state, file_id)
     where e.id is not null;
    return coalesce(evidence, '{}') || coalesce((
        select jsonb_object_agg(x.key, '{"says":"suggested"}'::jsonb)
          from (select p.payment_id::text from tekil.settlement_proposal p
                 where p.outcome is null and p.payment_id is not null
                   and not exists (select from tekil.settlement_match m where m.line_id = p.line_id)
                union all
                select concat_ws(' ', v.name, c.currency, c.at_risk_minor)
                  from tekil.reconciliation_case c join tekil.provider v using (provider_id)
                 where c.state = 'open' and c.kind like 'unexpected\_%') x (key)), '{}');
end
$$;
grant execute on function console.file_evidence() to tekil_support, tekil_auditor, tekil_admin;

-- What the files in console.file_evidence say of one operation: suggested, listed, absent or none. It is similar if an
-- unmatched line has the amount, so that absence proves nothing.
create function console.file_says(evidence jsonb, id text, provider text, currency text, amount_minor bigint)
    returns text
    language sql stable
as $$
    select case when evidence = '{}' then 'none'
                when evidence #>> array[id, 'says'] in ('suggested', 'listed') then evidence #>> array[id, 'says']
                when evidence ? concat_ws(' ', provider, currency, amount_minor) then 'similar'
                else coalesce(evidence #>> array[id, 'says'], 'none') end
$$;
grant execute on function console.file_says(jsonb, text, text, text, bigint)
    to tekil_support, tekil_auditor, tekil_admin;

-- The waiting items that are no Unknown operation, and the requests that are being executed. `role` and is_mine are
-- null for the ordinary work of operations.
create function console.task_items()
    returns table (kind text, object_id text, payment_id uuid, opened_at timestamptz, deadline_at timestamptz,
        amount_minor bigint, currency text, merchant_id bigint, provider_id bigint, reference text,
        idempotency_key text, cause text, detail text, step text, problem text, cluster text, rank int,
        is_critical boolean, role text, is_mine boolean)
    language plpgsql stable security definer rows 200
    set search_path = pg_catalog
    set jit = off
as $$
#variable_conflict use_column
begin
    return query
    with waiting as materialized (
        select * from tekil.waiting_item w
         where w.kind in ('dispute', 'case', 'request', 'payout', 'file', 'suggestion', 'message', 'failed_refund',
                          'referral', 'layout')),
    suggestion as materialized (
        select w.*, p.case_id, coalesce('payment/' || p.payment_id, 'payout/' || p.payouts[1]) as problem
          from waiting w cross join lateral (select * from tekil.settlement_proposal x
                                              where x.proposal_id = w.object_id::bigint offset 0) p
         where w.kind = 'suggestion'),
    open_case as materialized (
        select w.*, c.severity, c.operation_id, concat_ws(' ', c.provider_id, c.kind, date_trunc('minute', c.opened_at))
               as due_key,
               case when c.state <> 'open' then 'refund_charge'
                    when w.merchant_id is not null and console.fitting_outcomes(
                             coalesce(tekil.uuid_of(c.facts ->> 'refundId'), c.subject)) <> '{}' then 'resolve'
                    else (select jsonb_object_agg(k.kind, k.ends_by[1]) from tekil.case_kind k) ->> c.kind end as step,
               coalesce('payment/' || coalesce(c.operation_id, w.payment_id),
                        (select jsonb_object_agg(s.case_id, s.problem order by s.object_id::bigint desc)
                           from suggestion s where s.case_id is not null) ->> w.object_id,
                        case when c.kind like 'payout\_%' then 'payout/' || c.subject
                             when w.merchant_id is not null then 'withdrawal/' || c.subject
                             else 'case/' || c.case_id end) as problem
          from waiting w cross join lateral (select * from tekil.reconciliation_case x
                                              where x.case_id = w.object_id::bigint offset 0) c
         where w.kind = 'case'),
    request as (
        select w.object_id, w.payment_id, w.opened_at, w.amount_minor, w.currency, w.merchant_id, w.provider_id,
               w.reference
          from waiting w where w.kind = 'request'
        union all
        select r.request_id::text, r.operation_id, r.created_at, null, null, null, null, null
          from tekil.action_request r where r.state in ('approved', 'executing'))
    select s.kind, s.object_id, s.payment_id, s.opened_at, s.opened_at + interval '72 hours', s.amount_minor,
           s.currency, s.merchant_id, s.provider_id, s.reference, null, s.cause,
           case when s.payment_id is null then 'payout' else (
               select case coalesce(p.stage, p.status) when 'Unknown' then 'unknown' else 'payment' end
                 from tekil.payment p where p.operation_id = s.payment_id) end,
           'confirm_match', s.problem, null, 1, false, null, null::boolean
      from suggestion s
    union all
    select c.kind, c.object_id, coalesce(c.operation_id, c.payment_id), c.opened_at,
           ((select jsonb_object_agg(d.due_key, console.item_details('case', d.object_id))
               from (select x.due_key, min(x.object_id) as object_id from open_case x group by 1) d)
               #>> array[c.due_key, 'deadline_us'])::bigint * interval '1 microsecond' + timestamptz 'epoch',
           c.amount_minor, c.currency, c.merchant_id, c.provider_id,
           coalesce(c.reference, case when c.problem like 'payout/%' then (
               select p.names[1] from tekil.payout p where p.payout_id = substr(c.problem, 8)::uuid) end),
           null, c.cause, c.cause, c.step, c.problem, null, 4, c.severity = 'critical', null, null
      from open_case c
    union all
    select w.kind, w.object_id, w.payment_id, w.opened_at,
           case when d.is_answered then w.opened_at + interval '90 days'
                else coalesce(d.evidence_due_at, w.opened_at + interval '7 days') end,
           w.amount_minor, w.currency, w.merchant_id, w.provider_id, w.reference, null, w.cause, w.cause,
           case when d.is_answered then 'await_issuer' else 'submit_evidence' end, 'payment/' || w.payment_id, null,
           case when d.is_answered then 9 else 3 end, false, null,
           case when d.is_answered then false end
      from waiting w
     cross join lateral (select * from tekil.dispute x where x.dispute_id = w.record_id offset 0) d
     where w.kind = 'dispute'
    union all
    select w.kind, w.object_id, w.payment_id, w.opened_at,
           case w.kind when 'payout' then (console.item_details(w.kind, w.object_id)).deadline_us
                                          * interval '1 microsecond' + timestamptz 'epoch'
                       else w.opened_at + k.time_allowed end,
           w.amount_minor, w.currency, w.merchant_id, w.provider_id, w.reference, null, w.cause, w.cause,
           case when w.cause = 'quarantined' then 'import_again'
                when w.kind = 'failed_refund' and tekil.may_be_refunded(w.payment_id) then 'check_line'
                when w.kind = 'failed_refund' and (select tekil.refund_room(p) <= 0 from tekil.payment p
                                                    where p.operation_id = w.payment_id) then 'dismiss'
                else k.step end,
           case when w.kind in ('failed_refund', 'referral') then 'payment/' || w.payment_id
                when w.kind = 'layout' then 'file/' || w.object_id
                else w.kind || '/' || w.object_id end,
           case w.kind when 'message' then concat_ws('/', 'parked', w.cause, w.merchant_id) end, k.rank,
           w.kind in ('failed_refund', 'referral'), null, null
      from waiting w
      join (values ('payout', 'trace_payout', 5, null), ('file', 'apply_settlement', 1, interval '24 hours'),
                   ('message', 'resend', 5, '72 hours'), ('failed_refund', 'refund_again', 6, '24 hours'),
                   ('referral', 'answer_support', 7, '4 hours'),
                   ('layout', 'confirm_layout', 5, '72 hours')) k (kind, step, rank, time_allowed) using (kind)
    union all
    select 'request', w.object_id, w.payment_id, w.opened_at, r.expires_at, w.amount_minor, w.currency, w.merchant_id,
           w.provider_id,
           case when r.effect ? 'setup' then (select concat_ws(' · ', x.about ->> 'name', x.about ->> 'holder')
                                                from console.action_request x where x.request_id = r.request_id)
                else w.reference end, null, r.kind, r.kind,
           case when r.state = 'sent_back' then case when a.is_mine then 'revise' else 'await_requester' end
                when r.state <> 'pending' then 'executing' when a.may_decide then 'approve' else 'await_approval' end,
           coalesce(case (select k.object from tekil.action_kind k where k.kind = r.kind)
               when 'case' then coalesce(
                   (select jsonb_object_agg(c.object_id, c.problem) from open_case c) ->> r.object_id,
                   (select jsonb_object_agg('proposal-' || s.object_id, s.problem) from suggestion s) ->> r.object_id,
                   (select 'payout/' || min(x.payout_id::text) from tekil.payout_arrival x
                     where x.arrival_id = tekil.uuid_of(substring(r.object_id from '^arrival-(.*)'))))
               when 'refund' then (select 'payment/' || f.operation_id from tekil.refund f
                                    where f.refund_id = tekil.uuid_of(r.object_id))
               when 'withdrawal' then 'withdrawal/' || r.object_id
               when 'file' then 'file/' || r.object_id end, 'payment/' || w.payment_id, 'request/' || w.object_id),
           null, 10, false,
           case r.state when 'sent_back' then (select o.role from tekil.operator o where o.operator_id = r.requested_by)
                else (select max(t.role) from tekil.action_right t where t.kind = r.kind and t.may_decide) end,
           case r.state when 'sent_back' then a.is_mine else a.may_decide end
      from request w
     cross join lateral (select * from tekil.action_request x where x.request_id = w.object_id::uuid offset 0) r
     cross join lateral (select x.is_mine, x.may_decide from console.action_request x
                          where x.request_id = r.request_id offset 0) a;
end
$$;
