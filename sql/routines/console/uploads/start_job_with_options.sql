-- needs: console/version people/begin_act people/end_act uploads/start_job people/caller
-- Starts a job with options: "sheet" for any kind, "headerRow" for a survey, "draft" (a profile's text) for a preview.
create function console.start_job(client_action_id uuid, kind text, upload_id uuid, provider_id bigint, profile text, options jsonb)
    returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'job.start', jsonb_build_array(kind, upload_id, provider_id, profile, options));
begin
    if answer is null then
        answer := tekil.start_job(tekil.caller(), kind, upload_id, provider_id, profile, options);
        perform tekil.end_act(client_action_id, 'job.start', concat(kind, ' ', upload_id), answer, jsonb_build_object('jobId', answer -> 'facts' -> 'jobId'));
    end if;
    return answer;
end
$$;
revoke all on function console.start_job(uuid, text, uuid, bigint, text, jsonb) from public;
grant execute on function console.start_job(uuid, text, uuid, bigint, text, jsonb) to tekil_operations;
