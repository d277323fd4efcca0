-- needs: console/version people/begin_act people/end_act desk/attach_evidence people/caller
-- Keeps a PDF, PNG or CSV file of at most 10 MiB as evidence; its SHA-256 is in the answer's facts.
create function console.attach_evidence(client_action_id uuid, name text, content bytea) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'evidence.attach', jsonb_build_array(name, encode(sha256(content), 'hex')));
begin
    if answer is null then
        answer := tekil.attach_evidence(tekil.caller(), name, content);
        perform tekil.end_act(client_action_id, 'evidence.attach', name, answer,
            jsonb_build_object('sha256', answer -> 'facts' -> 'sha256'));
    end if;
    return answer;
end
$$;
revoke all on function console.attach_evidence(uuid, text, bytea) from public;
grant execute on function console.attach_evidence(uuid, text, bytea) to tekil_operations, tekil_admin;
