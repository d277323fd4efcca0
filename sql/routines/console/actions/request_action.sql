-- needs: console/version people/begin_act people/end_act actions/request_action
-- Asks for an act that another person decides. The same client action id gets the first answer again.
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
revoke all on function console.request_action(uuid, text, text, bigint, text, bigint, text, text, jsonb) from public;
grant execute on function console.request_action(uuid, text, text, bigint, text, bigint, text, text, jsonb) to tekil_support, tekil_auditor, tekil_admin;
