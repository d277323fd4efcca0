-- needs: console/version people/begin_act people/end_act people/caller actions/kind_problem setup/setup_rule setup/request_setup setup/apply_setup_now
-- Changes the setup. tekil.setup_rule decides whether that happens at once or becomes a request, which then needs a reason.
-- A refusal with the code change_invalid names the field and the problem in its facts.
create function console.change_setup(client_action_id uuid, kind text, object_id text, amount_minor bigint, change jsonb,
    secret bytea, reason text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'setup.change', jsonb_build_array(kind, object_id, amount_minor, change, secret, reason));
    me tekil.operator := tekil.caller();
    needs_approval boolean := (select r.needs_approval from tekil.setup_rule(kind, change ->> 'change') r);
    problem text := coalesce(tekil.kind_problem(kind, me.role, false),
        case when needs_approval is null or length(change::text) > 8000 then 'change_invalid' end);
    act text;
    subject text;
    facts jsonb;
begin
    if answer is not null then
        return answer;
    elsif problem is not null then
        answer := tekil.answer(problem);
    elsif needs_approval then
        answer := tekil.request_setup(me, kind, object_id, amount_minor, change, secret, reason);
        act := 'action.request';
    else
        select d.answer, d.act, d.subject, d.facts into answer, act, subject, facts
          from tekil.apply_setup_now(kind, object_id, amount_minor, change, secret, client_action_id, me.login) d;
    end if;
    perform tekil.end_act(client_action_id, coalesce(act, 'setup.change'), coalesce(subject, object_id), answer,
        coalesce(facts, jsonb_build_object('kind', left(kind, 100), 'change', left(change ->> 'change', 100), 'amountMinor', amount_minor)));
    return answer;
end
$$;
revoke all on function console.change_setup(uuid, text, text, bigint, jsonb, bytea, text) from public;
grant execute on function console.change_setup(uuid, text, text, bigint, jsonb, bytea, text) to tekil_support, tekil_auditor, tekil_admin;
