-- needs: people/answer actions/record_request_event actions/look_at_action actions/follow_request actions/request_standing actions/decision_problem actions/deciders_for actions/lock_object
-- Decides another person's request: what console.decide_action does, for the person who calls. To approve, the effect is
-- computed again with everything locked; where it is not what was asked for, the request is stale.
create or replace function tekil.decide_action(me tekil.operator, request_id uuid, request_version int, effect_hash text,
    decision text, reason text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    held tekil.action_request;
    look tekil.action_look;
    problem text;
    given int;
begin
    select * into held from tekil.action_request r where r.request_id = decide_action.request_id for no key update;
    if not found then
        return tekil.answer('no_such_request');
    end if;
    held.state := tekil.follow_request(held);
    problem := coalesce(
        tekil.decision_problem(me, held, request_version, decide_action.effect_hash, decision, reason),
        case when decision = 'approve' then tekil.request_standing(held, 0) end);
    if problem is not null then
        return tekil.answer(problem, jsonb_build_object('state', held.state), held.request_id);
    end if;
    if decision = 'approve' then
        perform tekil.lock_object(held);
        look := tekil.look_at_action(held.kind, held.object_id, held.amount_minor, held.evidence);
        if look.code is not null or look.effect_hash <> held.effect_hash then
            perform tekil.move_request(held.request_id, 'stale', 'decision', coalesce(look.code, 'stale'), look.facts);
            return tekil.answer('stale', coalesce(look.facts, '{}'), held.request_id);
        end if;
    end if;
    insert into tekil.action_decision (request_id, requested_by, requested_oid, decided_by, decided_oid, decision, reason,
        request_version, effect_hash, at)
    values (held.request_id, held.requested_by, held.requested_oid, me.operator_id, me.login_oid, decision,
        nullif(decide_action.reason, ''), held.version, held.effect_hash, clock_timestamp());
    perform tekil.record_request_event(held.request_id, decision);
    if decision <> 'approve' then
        perform tekil.move_request(held.request_id, case decision when 'reject' then 'rejected' else 'sent_back' end, decision);
        return tekil.answer('done', '{}', held.request_id);
    end if;
    -- A limit that was lowered since binds this one, too.
    held.deciders_needed := greatest(held.deciders_needed, tekil.deciders_for(held.kind, held.amount_minor, held.currency, held.effect));
    -- Only approvals of people who may still decide count.
    given := (select count(*) from tekil.action_decision d
                join tekil.operator o on o.operator_id = d.decided_by and not o.disabled
                join tekil.action_right t on t.kind = held.kind and t.role = o.role and t.may_decide
               where d.request_id = held.request_id and d.decision = 'approve');
    update tekil.action_request r set approvals = least(given, held.deciders_needed), deciders_needed = held.deciders_needed where r.request_id = held.request_id;
    if given >= held.deciders_needed then
        perform tekil.move_request(held.request_id, 'approved', 'approve');
        return tekil.answer('done', '{}', held.request_id);
    end if;
    update tekil.action_request r set version = r.version + 1, updated_at = clock_timestamp() where r.request_id = held.request_id;
    return tekil.answer('one_more_decider', '{}', held.request_id);
end
$$;
revoke all on function tekil.decide_action(tekil.operator, uuid, int, text, text, text) from public;
