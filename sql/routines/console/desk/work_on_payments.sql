-- needs: console/version people/begin_act desk/work_on_payments people/caller
-- One act of a person on up to 1,000 payments: take, hand_over (the words: to whom; null gives back), note (the words) or
-- ask_now. One id, one answer: the facts say how many were done, and why the others were not.
create function console.work_on_payments(client_action_id uuid, act text, ids text[], words text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    said jsonb := tekil.begin_act(client_action_id, 'desk.payments', jsonb_build_array(act, ids, words));
begin
    if said is null then
        said := tekil.work_on_payments(tekil.caller(), client_action_id, act, ids, words);
        update tekil.client_action c set answer = said
         where c.client_action_id = work_on_payments.client_action_id;
    end if;
    return said;
end
$$;
revoke all on function console.work_on_payments(uuid, text, text[], text) from public;
grant execute on function console.work_on_payments(uuid, text, text[], text) to tekil_operations;
