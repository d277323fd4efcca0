-- needs: setup/setup_rule setup/setup_secret_problem actions/kind_problem actions/look_at_action actions/request_action
-- Submits a setup change for approval. The secret is kept apart from the request until that ends.
create or replace function tekil.request_setup(me tekil.operator, kind text, object_id text, amount_minor bigint, change jsonb,
    secret bytea, reason text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    evidence jsonb := case kind when 'change_limit' then '{}' else change end;
    look tekil.action_look := tekil.look_at_action(kind, object_id, amount_minor, evidence);
    problem jsonb := tekil.setup_secret_problem(kind, change, secret);
    answer jsonb;
begin
    if look.code is not null then
        return tekil.answer(look.code, look.facts);
    elsif problem is not null then
        return tekil.answer('change_invalid', problem);
    end if;
    answer := tekil.request_action(me, kind, object_id, look.object_version, look.effect_hash, amount_minor, 'setup', reason, evidence);
    insert into tekil.request_secret (request_id, secret)
    select (answer #>> '{request,requestId}')::uuid, request_setup.secret
     where answer ->> 'outcome' = 'done' and request_setup.secret is not null;
    return answer;
end
$$;
revoke all on function tekil.request_setup(tekil.operator, text, text, bigint, jsonb, bytea, text) from public;
