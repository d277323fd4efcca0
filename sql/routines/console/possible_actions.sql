-- What an operator can do about a record or a case, the next step first. Every panel takes its buttons from here.
-- An action is {action, objectId}, with `obstacle` if it cannot be taken now, `step` if the evidence asks for it, and
-- `beside` and `amountMinor` for what Tekil can prefill. The role and the connection are the console's own checks.

-- `r` is the record as console.record_of builds it, and `evidence` its console.outcome_evidence.
create function console.record_actions(r jsonb, evidence jsonb) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    id constant uuid := r ->> 'record_id';
    payment constant uuid := r ->> 'payment_id';
    actions jsonb := '[]';
    has_request boolean;
begin
    if r ->> 'kind' = 'payment' then
        actions := console.suggested_actions(id);
    end if;
    if r ->> 'status' = 'Unknown' then
        actions := actions || console.outcome_actions(id, evidence);
    end if;
    if r ->> 'kind' = 'payment' then
        actions := actions || console.payment_actions(id, r ->> 'status', r -> 'cost');
    elsif r ->> 'kind' = 'dispute' and r ->> 'status' <> 'voided' then
        actions := actions || console.possible_action('record_dispute', payment::text);
    end if;
    -- A refund's request stays open while the refund is Unknown, and must not block its resolution.
    has_request := exists (select from tekil.payment_request q
                            where q.operation_id = id and q.is_open)
        or exists (select from tekil.action_request q
                    where q.state in ('pending', 'approved', 'executing')
                      and (q.object_id = id::text and q.kind <> 'send_withdrawal'
                           or r ->> 'kind' = 'dispute' and q.object_id = payment::text and q.kind = 'record_dispute'
                           or q.kind = 'force_match' and q.object_id = actions #>> '{0,objectId}'));
    return case when has_request then console.blocked_by_request(actions) else actions end;
end
$$;

create function console.possible_action(action text, object_id text, obstacle text default null,
    step text default null, more jsonb default '{}') returns jsonb
    language sql immutable
as $$
    select jsonb_strip_nulls(jsonb_build_object(
               'action', action, 'objectId', object_id, 'obstacle', obstacle, 'step', step)) || more
$$;

-- Only status inquiries and dismissals need no approval, so only they can go on beside an open request.
create function console.blocked_by_request(actions jsonb) returns jsonb
    language sql immutable
as $$
    select coalesce(jsonb_agg(case when a.one ->> 'action' in ('ask', 'dismiss') then a.one
                                   else a.one || '{"obstacle":"open_request"}' end order by a.place), '[]')
      from jsonb_array_elements(actions) with ordinality a (one, place)
$$;

-- Why the function that examines a request would refuse this one, unless the form can supply what is missing.
create function console.request_obstacle(action text, object_id text) returns text
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    code constant text := (tekil.look_at_action(action, object_id, null, '{}')).code;
begin
    return case when code not in ('amount_invalid', 'evidence_invalid', 'evidence_missing', 'contrary_evidence')
                then code end;
end
$$;

create function console.suggested_actions(payment uuid) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
begin
    if not exists (select from tekil.settlement_proposal p where p.payment_id = payment and p.outcome is null) then
        return '[]';
    end if;
    return coalesce((
        select jsonb_build_array(console.possible_action('force_match', s.object_id, step => 'confirm_match',
                   more => jsonb_build_object('beside', s.evidence, 'amountMinor', s.amount_minor)))
          from console.settlement_proposal s
         where s.payment_id = payment and s.state = 'proposed' order by s.proposal_id limit 1), '[]');
end
$$;

-- An outcome leads only if an approved settlement file supports it and nothing points the other way.
create function console.outcome_actions(id uuid, evidence jsonb) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    is_listed constant boolean := evidence @? '$[*] ? (@.source == "unapplied_file" || @.source == "settlement_line")';
    is_absent constant boolean := evidence @? '$[*] ? (@.supports == "not_happened")' and not exists (
        select from tekil.settlement_consequence c
         where coalesce(c.refund_id, c.payment_id) = id and c.line_id is null and c.state <> 'done'
           and c.state = 'held');
    may_be_listed constant boolean := evidence @? '$[*] ? (@.supports == "happened")';
    can_inquire constant boolean := (select v.can_inquiry from tekil.outcome_subject s
                                       join tekil.provider v using (provider_id) where s.id = outcome_actions.id);
begin
    return (
        select coalesce(jsonb_agg(console.possible_action(o.kind, id::text, console.request_obstacle(o.kind, id::text),
                            s.step) order by s.step is null, o.place), '[]')
          from unnest(console.fitting_outcomes(id)) with ordinality o (kind, place)
         cross join lateral (select case
                   when o.kind like 'resolve\_not\_%' then
                       case when is_absent and not may_be_listed then 'mark_not_executed' end
                   when o.kind <> 'resolve_authorized' and is_listed and not is_absent then 'mark_executed'
               end) s (step))
        || console.possible_action('ask', id::text, case when not can_inquire then 'cannot_be_asked' end);
end
$$;

-- `cost` is the payment's console.payment_summary.
create function console.payment_actions(id uuid, status text, cost jsonb) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
as $$
declare
    left_minor constant bigint := cost ->> 'refundable_minor';
    failed_minor constant bigint := (select least(u.refund_minor, left_minor) from tekil.open_follow_up u
                                      where u.payment_id = id and u.kind = 'failed_refund'
                                        and not tekil.may_be_refunded(id)
                                        and not exists (select from tekil.reconciliation_case c
                                                         where c.operation_id = id and c.state = 'open'
                                                           and c.kind like '%refund%')
                                      order by u.follow_up_id limit 1);
    actions jsonb;
begin
    select coalesce(jsonb_agg(console.possible_action('refund_charge', c.case_id::text,
                        console.request_obstacle('refund_charge', c.case_id::text)) order by c.case_id), '[]')
      into actions from tekil.reconciliation_case c
     where c.operation_id = id and c.kind in ('duplicate_charge', 'late_capture')
       and (c.state = 'open' or c.is_refund_due);
    if status = 'Authorized' then
        actions := actions || console.possible_action('capture_payment', id::text)
                           || console.possible_action('cancel_payment', id::text);
    elsif status = 'AwaitingCustomer' then
        actions := actions || console.possible_action('cancel_payment', id::text,
            case when console.request_obstacle('cancel_payment', id::text) is not null then 'page_not_cancelable' end);
    elsif status = 'Completed' then
        actions := actions || console.possible_action('reverse_payment', id::text, console.refund_obstacle(id, cost),
            case when failed_minor > 0 then 'refund_again' end,
            case when failed_minor > 0 then jsonb_build_object('amountMinor', failed_minor) else '{}' end);
    end if;
    actions := actions || (
        select coalesce(jsonb_agg(console.possible_action('dismiss', u.kind || '/' || u.follow_up_id)
                                  order by u.kind, u.follow_up_id), '[]')
          from tekil.open_follow_up u where u.payment_id = id);
    return actions || case when status = 'Completed' then console.possible_action('record_dispute', id::text)
                           else '[]' end;
end
$$;

create function console.refund_obstacle(id uuid, cost jsonb) returns text
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select case when (cost ->> 'refundable_minor')::bigint > 0 then null
                when (select (tekil.payment_cost(p)).refundable_minor > 0 from tekil.payment p
                       where p.operation_id = id) then 'money_held'
                when cost ->> 'shown_status' = 'CorrectedFailed' then 'not_charged'
                when (cost ->> 'refund_held_minor')::bigint > 0 then 'refund_open'
                when (cost ->> 'charged_back_minor')::bigint > 0 then 'charged_back'
                else 'fully_refunded' end
$$;

-- The possible actions of a case. The outcomes of its Unknown operation come first, because the other actions need one.
create function console.case_actions(of_case bigint) returns jsonb
    language plpgsql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
declare
    c console.reconciliation_case;
    unknown uuid;
    arrival text;
    actions jsonb := '[]';
begin
    select * into c from console.reconciliation_case x where x.case_id = of_case;
    arrival := 'arrival-' || (select p.arrival_id from console.payout p where p.payout_id = c.payout_id);
    if c.is_pending then
        unknown := (select x
                      from unnest(array[tekil.uuid_of(c.facts ->> 'refundId'), c.operation_id, c.withdrawal_id]) x
                     where console.fitting_outcomes(x) <> '{}' limit 1);
        select coalesce(jsonb_agg(console.possible_action(a.action, a.object_id, case
                   when o.code = 'object_state' and unknown is not null then 'outcome_first' else o.code end)
                   order by a.part, a.place), '[]')
          into actions
          from (select 1, k.place, k.action, unknown::text
                  from unnest(console.fitting_outcomes(unknown)) with ordinality k (action, place)
                union all
                select 2, k.place, k.action, case k.action when 'undo_arrival' then arrival else of_case::text end
                  from unnest(c.ends_by) with ordinality k (action, place)) a (part, place, action, object_id)
         cross join lateral console.request_obstacle(a.action, a.object_id) o (code)
         where a.object_id is not null;
    end if;
    if c.state = 'resolved' and exists (select from tekil.settlement_match m
                                         where m.line_id = c.line_id and m.rule = 'by_hand') then
        actions := actions || console.possible_action('undo_match', of_case::text,
                                                      console.request_obstacle('undo_match', of_case::text));
    end if;
    return actions;
end
$$;
grant execute on function console.case_actions(bigint) to tekil_support, tekil_auditor, tekil_admin;
