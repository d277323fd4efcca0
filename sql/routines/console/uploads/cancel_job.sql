-- needs: console/version people/begin_act people/end_act uploads/cancel_job people/caller
-- Ends a job that one has started.
create function console.cancel_job(client_action_id uuid, job_id uuid) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'job.cancel', jsonb_build_array(job_id));
begin
    if answer is null then
        answer := tekil.cancel_job(tekil.caller(), job_id);
        perform tekil.end_act(client_action_id, 'job.cancel', job_id::text, answer, '{}');
    end if;
    return answer;
end
$$;
revoke all on function console.cancel_job(uuid, uuid) from public;
grant execute on function console.cancel_job(uuid, uuid) to tekil_operations;
