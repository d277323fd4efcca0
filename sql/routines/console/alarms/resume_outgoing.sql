-- needs: console/version people/begin_act people/end_act people/caller recovery/resume_outgoing
-- An admin resumes withdrawals and merchants' refunds after a restore.
create function console.resume_outgoing(client_action_id uuid, reason text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'server.resume', jsonb_build_array(reason));
begin
    if answer is null then
        answer := tekil.answer(case when (tekil.caller()).role = 'admin' then tekil.resume_outgoing(reason) else 'not_allowed' end);
        perform tekil.end_act(client_action_id, 'server.resume', 'server', answer, jsonb_build_object('reason', left(reason, 2000)));
    end if;
    return answer;
end
$$;
revoke all on function console.resume_outgoing(uuid, text) from public;
grant execute on function console.resume_outgoing(uuid, text) to tekil_admin;
