-- needs: people/answer desk/works_on_desk uploads/job_options_problem
-- Has an engine look at an upload or import it: what console.start_job does. Anybody of the desk may, whoever brought it. The
-- profile is a name and never a path: the engine would read it on its own host.
create or replace function tekil.start_job(me tekil.operator, kind text, upload_id uuid, provider_id bigint, profile text,
        options jsonb)
    returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    upload tekil.settlement_upload;
    id uuid;
    problem text := tekil.job_options_problem(start_job.kind, start_job.profile, options);
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    end if;
    if start_job.kind is null or start_job.kind not in ('preview', 'import', 'survey') then
        return tekil.answer('no_such_kind');
    end if;
    if start_job.profile !~ '^[a-z0-9][a-z0-9-]{0,62}$' then
        return tekil.answer('name_invalid');
    end if;
    if problem is not null then
        return tekil.answer(problem);
    end if;
    -- One of a person's calls at a time, so that the limit holds.
    perform from tekil.operator o where o.operator_id = me.operator_id for no key update;
    select * into upload from tekil.settlement_upload u where u.upload_id = start_job.upload_id for no key update;
    if not found or start_job.provider_id is not null
                    and not exists (select from tekil.provider v where v.provider_id = start_job.provider_id) then
        return tekil.answer('no_such_object');
    end if;
    if upload.state <> 'whole' then
        return tekil.answer('object_state', jsonb_build_object('state', upload.state));
    end if;
    if (select count(*) from tekil.settlement_job j where j.requested_by = me.operator_id and j.state in ('queued', 'running')) >= 10 then
        return tekil.answer('too_much_open');
    end if;
    insert into tekil.settlement_job (job_id, kind, upload_id, provider_id, profile, state, requested_by, requested_at,
        sheet, header_row, draft)
    values (gen_random_uuid(), start_job.kind, upload.upload_id, start_job.provider_id, start_job.profile, 'queued',
        me.operator_id, clock_timestamp(), options ->> 'sheet', (options ->> 'headerRow')::int, options ->> 'draft')
    returning job_id into id;
    update tekil.settlement_upload u set touched_at = clock_timestamp() where u.upload_id = upload.upload_id;
    return tekil.answer('done', jsonb_build_object('jobId', id, 'state', 'queued', 'engineRuns',
        exists (select from tekil.engine_instance e where e.ended_at is null and e.draining_at is null
                   and e.heartbeat_at > clock_timestamp() - interval '5 seconds' and 'reconcile' = any (e.roles))));
end
$$;
revoke all on function tekil.start_job(tekil.operator, text, uuid, bigint, text, jsonb) from public;
