-- needs: people/answer people/text_problem actions/record_request_event actions/look_at_action actions/follow_request actions/evidence_problem actions/kind_problem actions/limit_of actions/deciders_for bulk/store_items
-- Asks for an act that another person decides: what console.request_action does, for the person who calls.
create or replace function tekil.request_action(me tekil.operator, kind text, object_id text, object_version bigint,
    effect_hash text, amount_minor bigint, reason_code text, reason text, evidence jsonb) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    look tekil.action_look;
    problem text;
    other tekil.action_request;
    id uuid := gen_random_uuid();
    moment timestamptz := clock_timestamp();
    made int;
begin
    problem := coalesce(tekil.kind_problem(request_action.kind, me.role, false),
        case when not exists (select from tekil.action_reason r where r.kind = request_action.kind
                                 and r.code = request_action.reason_code) then 'reason_invalid' end,
        tekil.text_problem(request_action.reason, 2000, true),
        tekil.evidence_problem(request_action.kind, request_action.evidence));
    if problem is not null then
        return tekil.answer(problem);
    end if;
    look := tekil.look_at_action(request_action.kind, request_action.object_id, request_action.amount_minor, request_action.evidence);
    if look.code is not null then
        return tekil.answer(look.code, look.facts);
    end if;
    if (look.object_version, look.effect_hash) is distinct from (request_action.object_version, request_action.effect_hash)
       or look.effect ? 'bulk' and look.facts -> 'items' is null then -- a stored bulk request is not a new preview
        return tekil.answer('stale', jsonb_build_object('objectVersion', look.object_version));
    end if;
    -- What was open may be over by now.
    for other in select * from tekil.action_request r
        where r.kind = request_action.kind and r.object_id = look.object_id
          and r.state in ('pending', 'approved', 'executing', 'unknown') for no key update
    loop
        if tekil.follow_request(other) in (select s.state from tekil.action_state s where s.is_open) then
            return tekil.answer('open_request', jsonb_build_object('requestId', other.request_id));
        end if;
    end loop;
    insert into tekil.action_request (request_id, kind, object_id, operation_id, object_version, effect, effect_hash,
        amount_minor, currency, reason_code, reason, evidence, requested_by, requested_oid, deciders_needed, refund_id,
        created_at, updated_at, expires_at)
    values (id, request_action.kind, look.object_id, look.operation_id, look.object_version, look.effect, look.effect_hash,
        look.amount_minor, look.currency, request_action.reason_code, request_action.reason,
        coalesce(request_action.evidence, '{}'), me.operator_id, me.login_oid,
        tekil.deciders_for(request_action.kind, look.amount_minor, look.currency, look.effect),
        case when request_action.kind in ('reverse_payment', 'refund_charge') then gen_random_uuid() end, moment, moment,
        moment + interval '1 hour' * tekil.limit_of('valid_for', request_action.kind, null, null))
    on conflict do nothing;
    get diagnostics made = row_count;
    if made = 0 then
        return tekil.answer('open_request', jsonb_build_object('requestId', (select r.request_id from tekil.action_request r
            where r.kind = request_action.kind and r.object_id = look.object_id
              and r.state in ('pending', 'approved', 'executing', 'unknown') limit 1)));
    end if;
    perform tekil.store_items(id, look.facts -> 'items') where look.effect ? 'bulk';
    perform tekil.record_request_event(id, 'request');
    return tekil.answer('done', '{}', id);
end
$$;
revoke all on function tekil.request_action(tekil.operator, text, text, bigint, text, bigint, text, text, jsonb) from public;
