-- needs: console/version people/begin_act people/end_act desk/refuse_proposal people/caller
-- Says that what is proposed to be the same money is not. One person may: it changes no payment and no account.
create function console.refuse_proposal(client_action_id uuid, proposal_id bigint, reason text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'desk.refuse_proposal', jsonb_build_array(proposal_id, reason));
begin
    if answer is null then
        answer := tekil.refuse_proposal(tekil.caller(), proposal_id, reason);
        perform tekil.end_act(client_action_id, 'desk.refuse_proposal', concat('proposal ', proposal_id), answer, '{}');
    end if;
    return answer;
end
$$;
revoke all on function console.refuse_proposal(uuid, bigint, text) from public;
grant execute on function console.refuse_proposal(uuid, bigint, text) to tekil_operations;
