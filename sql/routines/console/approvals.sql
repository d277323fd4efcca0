-- Requests for actions, and their decisions.

-- Requests an action, for another operator to approve. A repeated client action id gets the first result.
create function console.request_action(client_action_id uuid, kind text, object_id text, object_version bigint,
    effect_hash text, amount_minor bigint, reason_code text, reason text, evidence jsonb) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'action.request', jsonb_build_array(kind, object_id, object_version,
        effect_hash, amount_minor, reason_code, reason, evidence));
begin
    if answer is null then
        answer := tekil.request_action(tekil.caller(), kind, object_id, object_version, effect_hash, amount_minor, reason_code,
            reason, evidence);
        perform tekil.end_act(client_action_id, 'action.request', object_id, answer,
            jsonb_build_object('kind', left(kind, 100), 'amountMinor', amount_minor, 'reasonCode', left(reason_code, 100)));
    end if;
    return answer;
end
$$;
grant execute on function console.request_action(uuid, text, text, bigint, text, bigint, text, text, jsonb) to tekil_support, tekil_auditor, tekil_admin;

-- Approves, rejects or sends back another operator's request. The version and the effect hash identify what the
-- approver saw.
create function console.decide_action(client_action_id uuid, request_id uuid, request_version int, effect_hash text,
    decision text, reason text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'action.decide', jsonb_build_array(request_id, request_version, effect_hash,
        decision, reason));
begin
    if answer is null then
        answer := tekil.decide_action(tekil.caller(), request_id, request_version, effect_hash, decision, reason);
        perform tekil.end_act(client_action_id, 'action.decide', 'request ' || request_id, answer,
            jsonb_build_object('decision', left(decision, 100)));
    end if;
    return answer;
end
$$;
grant execute on function console.decide_action(uuid, uuid, int, text, text, text) to tekil_support, tekil_auditor, tekil_admin;

-- Withdraws the caller's own request before it is decided.
create function console.withdraw_action(client_action_id uuid, request_id uuid) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'action.withdraw', jsonb_build_array(request_id));
begin
    if answer is null then
        answer := tekil.withdraw_action(tekil.caller(), request_id);
        perform tekil.end_act(client_action_id, 'action.withdraw', 'request ' || request_id, answer,
            '{}');
    end if;
    return answer;
end
$$;
grant execute on function console.withdraw_action(uuid, uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The effect of an action, and the hash that binds a request to it; or the reason why it cannot be requested.
create function console.preview_action(kind text, object_id text, amount_minor bigint, evidence jsonb) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    me tekil.operator := tekil.caller();
    look tekil.action_look;
    problem text := coalesce(tekil.standing(me), tekil.kind_problem(kind, me.role, false));
begin
    if problem is not null and (problem <> 'not_allowed' or tekil.kind_problem(kind, me.role, true) is not null) then
        return tekil.answer(problem);
    end if;
    look := tekil.look_at_action(kind, object_id, amount_minor, evidence);
    if look.code is not null then
        return tekil.answer(look.code, look.facts);
    end if;
    -- Admins preview funding and setup changes, but do not read customers' names.
    if not console.reads_customers() then
        look.effect := look.effect - 'details';
    end if;
    if not console.reads_customers() and jsonb_array_length(look.effect -> 'entries') > 0 then
        look.effect := jsonb_set(look.effect, '{entries}', (select jsonb_agg(e.one - 'accountName' order by e.number)
            from jsonb_array_elements(look.effect -> 'entries') with ordinality e (one, number)));
    end if;
    if look.facts ? 'items' then
        look.effect := look.effect || jsonb_build_object('items', look.facts -> 'items');
    end if;
    if look.facts ? 'evidence' then
        look.effect := look.effect || jsonb_build_object('evidence', look.facts -> 'evidence', 'operation', look.facts -> 'operation');
    end if;
    if kind = 'force_match' then
        look.effect := look.effect || jsonb_build_object('suggestion', tekil.confirmed_suggestion(object_id, evidence));
    elsif look.effect ? 'ends' then
        look.effect := look.effect || jsonb_build_object('names', console.operation_names(look.effect));
    end if;
    return look.effect || jsonb_build_object('objectId', look.object_id, 'objectVersion', look.object_version,
        'effectHash', look.effect_hash, 'currency', look.currency, 'amountMinor', look.amount_minor,
        'exponent', (select c.exponent from tekil.currency c where c.code = look.currency), 'warnings', look.warnings,
        'decidersNeeded', tekil.deciders_for(preview_action.kind, look.amount_minor, look.currency, look.effect),
        'approvers', array(select o.login from tekil.operator o join tekil.action_right t on t.role = o.role and t.may_decide
                            where t.kind = preview_action.kind and not o.disabled and o.operator_id <> me.operator_id
                              and not (t.kind = 'change_operator' and look.object_id = o.operator_id::text)
                              and not tekil.exceeds_limit('may_decide_up_to', t.kind, o.role, look.amount_minor, look.currency, look.effect)
                            order by o.login collate "C"),
        'balances', (select coalesce(jsonb_agg(jsonb_build_object('accountId', a.account_id,
                            'accountName', case when console.reads_customers() then a.owner_name end,
                            'availableMinor', b.available_minor, 'reservedMinor', b.reserved_minor, 'mayOverdraw', a.may_overdraw,
                            'currency', a.currency, 'owedMinor', coalesce((select d.owed_minor from tekil.debt d where d.account_id = a.account_id), 0)) order by a.account_id), '[]')
                       from tekil.account a
                      cross join lateral (select x.* from tekil.account_balance x where x.account_id = a.account_id offset 0) b
                      where a.account_id in (select (e ->> 'accountId')::bigint
                                               from jsonb_array_elements(look.effect -> 'entries') e
                                              union select (look.effect -> 'reservation' ->> 'accountId')::bigint)));
end
$$;
grant execute on function console.preview_action(text, text, bigint, jsonb) to tekil_support, tekil_auditor, tekil_admin;

-- The records that an action would change: see tekil.dry_run. It needs a transaction that may write, and leaves
-- nothing behind. The reason may be null.
create function console.preview_changes(kind text, object_id text, amount_minor bigint, evidence jsonb,
    reason_code text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    me constant tekil.operator := tekil.caller();
    problem constant text := coalesce(tekil.standing(me), case when tekil.kind_problem(kind, me.role, true) is not null
                                                               then tekil.kind_problem(kind, me.role, false) end);
    result jsonb;
begin
    if problem is not null then
        return tekil.answer(problem);
    end if;
    result := tekil.dry_run(kind, object_id, amount_minor, evidence, reason_code, me);
    if console.reads_customers() or not result ? 'changes' then
        return result;
    end if;
    return jsonb_build_object('changes', array(
        select case when c ->> 'object' = 'entry' then c - 'name' else c end
          from jsonb_array_elements(result -> 'changes') c));
end
$$;
grant execute on function console.preview_changes(text, text, bigint, jsonb, text) to tekil_operations, tekil_admin;

-- The invoice or reference of each operation, by its id, for the first 1,000 that the effect of a file resolves.
create function console.operation_names(effect jsonb) returns jsonb
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    select jsonb_object_agg(e.id, (select s.name from tekil.outcome_subject s where s.id = e.id))
      from (select tekil.uuid_of(coalesce(x ->> 'operationId', x ->> 'withdrawalId')) as id
              from jsonb_array_elements(effect -> 'ends') x limit 1000) e
     where e.id is not null
$$;
grant execute on function console.operation_names(jsonb) to tekil_support, tekil_auditor, tekil_admin;

-- The stored result of one of the caller's own actions, or that it never arrived. It reveals nothing about another
-- operator's action.
create function console.act(client_action_id uuid) returns jsonb
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select coalesce((select c.answer from tekil.client_action c
                      where c.client_action_id = act.client_action_id
                        and (c.operator_id = (tekil.caller()).operator_id
                             or c.operator_id is null
                                and c.login_oid = (select r.oid from pg_catalog.pg_roles r where r.rolname = session_user))),
                    '{"outcome":"never_arrived"}')
$$;
grant execute on function console.act(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- Approval requests and their states, by (created_at, request_id). Support sees the reason and the evidence only of its
-- own. may_decide says whether the caller may decide it now; the decision itself checks again. It uses
-- statement_timestamp(), because a volatile function would keep the planner from the list's index.
create view console.action_request as
select r.request_id, r.kind, r.object_id, r.operation_id, r.state, s.is_open, r.version, r.object_version, r.effect_hash,
       case when console.reads_customers() or jsonb_typeof(r.effect -> 'entries') is distinct from 'array' then r.effect
            else jsonb_set(r.effect - 'details', '{entries}', (
                select coalesce(jsonb_agg(case when a.kind = 'customer'
                           then e.one || jsonb_build_object('accountName', '•••' || right(a.owner_name, 2)) else e.one end
                           order by e.number), '[]')
                  from jsonb_array_elements(r.effect -> 'entries') with ordinality e (one, number)
                  left join tekil.account a on a.account_id = (e.one ->> 'accountId')::bigint)) end as effect,
       r.amount_minor, r.currency, c.exponent, r.reason_code,
       case when console.reads_customers() or r.requested_by = (select m.operator_id from tekil.bound_operator m where m.login = session_user)
            then r.reason end as reason,
       case when console.reads_customers() or r.requested_by = (select m.operator_id from tekil.bound_operator m where m.login = session_user)
            then r.evidence else r.evidence - 'text' - 'files' - 'owner' - 'customerId' - 'references' end
           - case when (select pg_has_role(session_user, 'tekil_finance', 'member') or pg_has_role(session_user, 'tekil_admin', 'member'))
                  then '' else 'webhookUrl' end as evidence,
       coalesce(q.login, n.name || ' (API)') as requested_by, q.disabled is true as requester_disabled,
       (r.requested_by = (select m.operator_id from tekil.bound_operator m where m.login = session_user)) is true as is_mine,
       r.state = 'pending' and r.expires_at > statement_timestamp()
           and r.requested_by is distinct from (select m.operator_id from tekil.bound_operator m where m.login = session_user)
           and exists (select from tekil.operator i join tekil.action_right t on t.kind = r.kind and t.role = i.role and t.may_decide
                        where i.operator_id = (select m.operator_id from tekil.bound_operator m where m.login = session_user)
                          and not i.disabled)
           and not exists (select from tekil.action_decision d where d.request_id = r.request_id
                              and d.decided_by = (select m.operator_id from tekil.bound_operator m where m.login = session_user))
           and not exists (select from tekil.settlement_job j join tekil.settlement_upload u on u.upload_id = j.upload_id
                            where j.file_id = case r.kind when 'apply_settlement' then r.object_id::bigint end
                              and (select m.operator_id from tekil.bound_operator m where m.login = session_user)
                                  in (j.requested_by, u.operator_id))
           and not exists (select from tekil.settlement_file f join tekil.settlement_profile w on (w.name, w.version) = (f.profile, f.profile_version)
                            where f.file_id = case r.kind when 'apply_settlement' then r.object_id::bigint end
                              and w.operator_id = (select m.operator_id from tekil.bound_operator m where m.login = session_user)) as may_decide,
       r.deciders_needed, r.approvals, r.code, r.facts, r.refund_id,
       p.invoice_id, n.name as merchant, v.name as provider, coalesce(p.account_id, y.account_id) as account_id, p.collection_account_id, p.amount_minor as payment_minor,
       coalesce(p.stage, p.status) as payment_status, r.created_at, (extract(epoch from r.created_at) * 1000000)::bigint as created_us, (extract(epoch from r.updated_at) * 1000000)::bigint as updated_us,
       (extract(epoch from r.expires_at) * 1000000)::bigint as expires_us, (extract(epoch from r.ended_at) * 1000000)::bigint as ended_us,
       -- Names the object for lists, where object_id alone says too little.
       case when r.kind = 'change_operator' and not r.effect ? 'setup'
                then jsonb_build_object('change', r.evidence -> 'change', 'name', r.effect #> '{after,login}')
            when r.kind in ('apply_settlement', 'void_settlement', 'confirm_layout') then (
                select jsonb_build_object('name', f.name, 'provider', w.name, 'fromUs', (extract(epoch from f.covers_from) * 1000000)::bigint,
                           'toUs', (extract(epoch from f.covers_to) * 1000000)::bigint)
                  from tekil.settlement_file f left join tekil.provider w on w.provider_id = f.provider_id
                 where f.file_id = case when r.kind in ('apply_settlement', 'void_settlement', 'confirm_layout') then r.object_id::bigint end)
            when r.kind in ('resolve_charged', 'resolve_not_charged', 'resolve_authorized') and p.stage is not null
                then jsonb_strip_nulls(jsonb_build_object('becomes', nullif(r.effect #>> '{after,status}', 'Failed'), 'operation', (
                    select o.kind from tekil.payment_step o
                     where o.payment_id = p.operation_id and o.created_at <= r.created_at and coalesce(o.completed_at > r.created_at, true) limit 1)))
            when y.withdrawal_id is not null then jsonb_build_object('reference', y.reference)
            when r.effect ? 'bulk' then r.effect -> 'bulk' || jsonb_strip_nulls(jsonb_build_object('skipped', r.facts -> 'skipped',
                -- The items that were resolved, or still can be.
                'current', (
                    select jsonb_build_object('payments', coalesce(sum(t.payments), 0), 'totals', jsonb_agg(t order by t.currency collate "C"))
                      from (select x.currency, count(*) as payments, least(sum(i.amount_minor), 9e18)::bigint as "amountMinor"
                              from tekil.action_item i
                             cross join lateral (select u.currency, u.status from tekil.outcome_subject u where u.id = i.operation_id offset 0) x
                             where i.request_id = r.request_id and (i.state = 'applied' or i.state = 'waiting' and x.status = 'Unknown')
                             group by x.currency) t)))
            when r.effect ? 'payouts'
                then jsonb_build_object('payouts', jsonb_path_query_array(r.effect, '$.payouts[*].reference'))
            when r.effect ? 'caseKind' then jsonb_build_object('caseKind', r.effect -> 'caseKind')
            when r.kind in ('change_account', 'fund_account') and r.object_id ~ '^[0-9]{1,18}$'
                then r.effect -> 'setup' || jsonb_strip_nulls(jsonb_build_object('holder', (
                    select a.owner_name from console.account a
                     where a.account_id = substring(r.object_id from '^[0-9]{1,18}$')::bigint)))
            else r.effect -> 'setup' end as about,
       y.withdrawal_id,
       r.state = 'sent_back' and (select true from tekil.returned_request b where b.request_id = r.request_id) is true as is_returned
  from tekil.action_request r
  join tekil.action_state s on s.state = r.state
  left join tekil.operator q on q.operator_id = r.requested_by
  left join tekil.currency c on c.code = r.currency
  left join tekil.payment p on p.operation_id = r.operation_id
  left join tekil.withdrawal y on y.withdrawal_id = case when r.kind in ('send_withdrawal', 'resolve_paid', 'resolve_not_paid') then r.object_id::uuid end
  left join tekil.merchant n on n.merchant_id = coalesce(p.merchant_id, y.merchant_id)
  left join tekil.provider v on v.provider_id = coalesce(p.provider_id, y.provider_id);
grant select on console.action_request to tekil_support, tekil_auditor, tekil_admin;

-- Who decided what, and when. The comment is masked for support and admins, except on their own requests.
create view console.action_decision as
select d.request_id, d.decision, o.login as decided_by,
       case when console.reads_customers()
                 or (select r.requested_by from tekil.action_request r where r.request_id = d.request_id)
                    = (select m.operator_id from tekil.bound_operator m where m.login = session_user)
            then d.reason end as reason, d.request_version, d.effect_hash,
       (extract(epoch from d.at) * 1000000)::bigint as at_us
  from tekil.action_decision d join tekil.operator o on o.operator_id = d.decided_by;
grant select on console.action_decision to tekil_support, tekil_auditor, tekil_admin;

-- A request's history, with a row for each change of state.
create view console.action_step as
select s.request_id, s.version, s.from_state, s.to_state, s.cause, (extract(epoch from s.at) * 1000000)::bigint as at_us
  from tekil.action_state_change s;
grant select on console.action_step to tekil_support, tekil_auditor, tekil_admin;

-- The items of a bulk request, as a JSON array in the form of its preview. Until it is executed, an item that has changed since
-- the request was made has the state `changed`: it would be skipped.
create function console.action_items(request uuid) returns jsonb
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    with asked as (select k.item_kind, r.state not in ('executing', 'executed', 'failed') as is_unexecuted
                     from tekil.action_request r join tekil.action_kind k on k.kind = r.kind where r.request_id = request),
    items as materialized (select i.*, coalesce(i.kind, a.item_kind) as outcome from asked a, tekil.action_item i where i.request_id = request),
    latest as materialized (
        select c.* from (select array_agg(i.operation_id) as ids, array_agg(i.outcome) as kinds from asked a, items i where a.is_unexecuted) w
         cross join lateral tekil.resolution_items(w.ids, w.kinds, null) c)
    select coalesce(jsonb_agg(jsonb_strip_nulls((select j.facts from tekil.item_json j where j.operation_id = i.operation_id)
               || jsonb_build_object('amountMinor', i.amount_minor, 'conflict', coalesce(c.conflict, i.conflict), 'kind', i.outcome,
                      'operation', c.operation, 'providerEvidence', coalesce(c.provider_evidence, i.provider_evidence),
                      'evidence', case when num_nonnulls(c.conflict, i.conflict, c.provider_evidence) > 0 or i.code in ('stale', 'contrary_evidence')
                                       then tekil.outcome_evidence(i.operation_id) end,
                      'code', i.code, 'detail', i.detail,
                      'state', case when a.is_unexecuted and c.item_hash is distinct from i.item_hash then 'changed' else i.state end))), '[]')
      from asked a cross join items i left join latest c on c.operation_id = i.operation_id
$$;
grant execute on function console.action_items(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The kinds of action that need approval, and whether the caller may request or approve each.
create view console.action_kind as
select k.kind, k.object, k.moves_money, k.needs_evidence, k.enabled, k.meaning,
       coalesce((select t.may_request from tekil.action_right t join tekil.operator o on o.role = t.role
                  where t.kind = k.kind and not o.disabled and o.operator_id = (select m.operator_id from tekil.bound_operator m where m.login = session_user)), false) as may_request,
       coalesce((select t.may_decide from tekil.action_right t join tekil.operator o on o.role = t.role
                  where t.kind = k.kind and not o.disabled and o.operator_id = (select m.operator_id from tekil.bound_operator m where m.login = session_user)), false) as may_decide
  from tekil.action_kind k;
grant select on console.action_kind to tekil_support, tekil_auditor, tekil_admin;

-- The reason codes of each kind of action.
create view console.action_reason as
select r.kind, r.code, r.meaning, r.is_offered from tekil.action_reason r;
grant select on console.action_reason to tekil_support, tekil_auditor, tekil_admin;

-- The limits in force. A null value means no limit.
create view console.limit as
select l.limit_id, l.measure, m.unit, m.meaning, l.kind, l.role, l.currency, l.value, m.may_be_none, m.at_least, m.at_most, l.version,
       (extract(epoch from l.changed_at) * 1000000)::bigint as changed_us
  from tekil.action_limit l join tekil.limit_measure m on m.measure = l.measure;
grant select on console.limit to tekil_support, tekil_auditor, tekil_admin;

-- The five latest requests before this one that an approver rejected or sent back, and that have its kind and object, or that resolve
-- one of its operations. An objection thus survives when an operation moves into, out of or between bulk requests.
create function console.objected_requests(request uuid) returns setof uuid
    language plpgsql stable security definer rows 5
    set search_path = pg_catalog
    set jit = off
as $$
declare
    later constant tekil.action_request := (select r from tekil.action_request r where r.request_id = request);
    operations constant uuid[] := array(select i.operation_id from tekil.action_item i where i.request_id = request
                                        union all
                                        select tekil.uuid_of(later.object_id) where later.kind like 'resolve%');
begin
    return query
    select r.request_id from tekil.action_request r
     where r.request_id = any (array(
               select x.request_id from tekil.action_request x where x.object_id = nullif(later.object_id, 'new') and x.kind = later.kind
               union
               select x.request_id from tekil.action_request x where x.object_id = any (operations::text[]) and x.kind like 'resolve%'
               union
               select i.request_id from tekil.action_item i where i.operation_id = any (operations)))
       and r.created_at < later.created_at
       and exists (select from tekil.action_decision d where d.request_id = r.request_id and d.decision <> 'approve')
     order by r.created_at desc limit 5;
end
$$;
grant execute on function console.objected_requests(uuid) to tekil_support, tekil_auditor, tekil_admin;

-- The requests about each payment, including bulk requests.
create view console.payment_request as
select q.operation_id, q.request_id, q.is_open from tekil.payment_request q;
grant select on console.payment_request to tekil_support, tekil_auditor, tekil_admin;
