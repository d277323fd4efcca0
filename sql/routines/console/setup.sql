-- The setup.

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
grant execute on function console.change_setup(uuid, text, text, bigint, jsonb, bytea, text) to tekil_support, tekil_auditor, tekil_admin;

-- Changes the caller's own password, given as a SCRAM verifier.
create function console.change_password(client_action_id uuid, verifier text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'operator.change_password', to_jsonb(verifier));
begin
    if answer is null then
        answer := tekil.answer(tekil.set_password((tekil.caller()).operator_id, verifier, false));
        perform tekil.end_act(client_action_id, 'operator.change_password', 'operator ' || session_user, answer, '{}');
    end if;
    return answer;
end
$$;
grant execute on function console.change_password(uuid, text) to tekil_support, tekil_auditor, tekil_admin;

-- The kinds of provider that setup offers, with what each implies.
create view console.provider_kind as
select k.kind, k.title, k.funds, k.capability, k.default_url, k.timeout_ms, k.needs_secret from tekil.provider_kind k;
grant select on console.provider_kind to tekil_support, tekil_auditor, tekil_admin;

-- The public key that a console encrypts provider secrets with. Only an engine can decrypt them.
create view console.secrets_key as select encode(k.public_key, 'hex') as public_key from tekil.secrets_key k;
grant select on console.secrets_key to tekil_support, tekil_auditor, tekil_admin;

-- The merchants, providers, webhooks, operators or limits, with their settings. Accounts are in console.account.
create function console.setup_entries(noun text) returns table (id text, settings jsonb)
    language sql stable security definer
    set search_path = pg_catalog
    set jit = off
as $$
    select e.id, e.settings from tekil.setup_entry e where e.noun = setup_entries.noun
$$;
grant execute on function console.setup_entries(text) to tekil_support, tekil_auditor, tekil_admin;

-- The names of the merchants and the providers.
create view console.party as
select 'merchant' as noun, m.name from tekil.merchant m
union all
select 'provider', v.name from tekil.provider v;
grant select on console.party to tekil_support, tekil_auditor, tekil_admin;

-- The webhooks that are pending or parked. Unlike console.message, it finds a merchant's by an index.
create view console.undelivered_webhook as
select m.name as merchant, d.state
  from tekil.webhook_delivery d join tekil.merchant m on m.merchant_id = d.merchant_id;
grant select on console.undelivered_webhook to tekil_support, tekil_auditor, tekil_admin;

-- The last run of "provider certify" for each provider that has had one, from its entry in the audit log.
-- `result` is passed, failed or interrupted.
create view console.provider_certification as
select v.name as provider, l.facts ->> 'result' as result, (extract(epoch from l.at) * 1000000)::bigint as ended_us,
       (l.facts ->> 'passed')::int as passed, (l.facts ->> 'failed')::int as failed,
       (l.facts ->> 'notChecked')::int as not_checked, l.facts ->> 'failedChecks' as failed_checks
  from tekil.provider v
 cross join lateral (select x.at, x.facts from tekil.audit_log x
                      where x.subject = 'provider ' || v.name and x.act = 'provider.certify_result'
                      order by x.entry_id desc limit 1) l;
grant select on console.provider_certification to tekil_support, tekil_auditor, tekil_admin;
