-- Jobs ask an engine to preview or import an upload, with a saved profile.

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

-- Why these options do not suit this kind of job: a code, or null. Only a preview takes a draft, so every import is read by a
-- saved profile whose author is known.
create or replace function tekil.job_options_problem(kind text, profile text, options jsonb) returns text
    language sql immutable
    set search_path = pg_catalog
as $$
    select case when jsonb_typeof(options) is distinct from 'object' then 'upload_invalid'
                when exists (select from jsonb_each(options) o
                              where not case o.key
                                  when 'sheet' then jsonb_typeof(o.value) = 'string' and length(o.value #>> '{}') between 1 and 200
                                  when 'draft' then jsonb_typeof(o.value) = 'string' and kind = 'preview' and profile is null
                                  when 'headerRow' then o.value::text ~ '^([1-9]|[1-5][0-9]|6[01])$' and kind = 'survey'
                                  else false end) then 'upload_invalid'
                when options ->> 'draft' is not null then tekil.text_problem(options ->> 'draft', 65536, true) end
$$;

-- Ends a job that this person asked for: what console.cancel_job does. One that runs ends when its engine hears of it, unless its
-- import is done before.
create or replace function tekil.cancel_job(me tekil.operator, job_id uuid) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    job tekil.settlement_job;
begin
    select * into job from tekil.settlement_job j where j.job_id = cancel_job.job_id for no key update;
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    elsif job.job_id is null then
        return tekil.answer('no_such_object');
    elsif job.requested_by <> me.operator_id then
        return tekil.answer('not_yours');
    elsif job.ended_at is not null then
        return tekil.answer('object_state', jsonb_build_object('state', job.state));
    end if;
    update tekil.settlement_job j
       set cancel_at = coalesce(j.cancel_at, clock_timestamp()),
           state = case j.state when 'queued' then 'cancelled' else j.state end,
           ended_at = case j.state when 'queued' then clock_timestamp() end
     where j.job_id = job.job_id returning * into job;
    return tekil.answer('done', jsonb_build_object('state', job.state));
end
$$;

-- Keeps a profile's text as its next version: what console.save_profile does. An engine reads it and says whether it can be used.
-- Whose version is not the latest any more has not seen what another person wrote. Fifty versions are kept.
create or replace function tekil.save_profile(me tekil.operator, name text, content text, version int) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    latest tekil.settlement_profile;
    problem text;
begin
    if not (tekil.works_on_desk(me.role) or me.role = 'admin') then
        return tekil.answer('not_allowed');
    end if;
    if save_profile.name is null or save_profile.name !~ '^[a-z0-9][a-z0-9-]{0,62}$' then
        return tekil.answer('name_invalid');
    end if;
    problem := tekil.text_problem(save_profile.content, 65536, true);
    if problem is not null then
        return tekil.answer(problem);
    end if;
    select * into latest from tekil.settlement_profile p where p.name = save_profile.name order by p.version desc limit 1;
    if latest.version = 0 then
        return tekil.answer('name_taken');
    elsif coalesce(latest.version, 0) <> coalesce(save_profile.version, 0) then
        return tekil.answer('stale', jsonb_build_object('version', latest.version));
    elsif latest.content = save_profile.content then
        return tekil.answer('no_change', jsonb_build_object('version', latest.version));
    elsif latest.name is null and (select count(distinct p.name) from tekil.settlement_profile p where p.version > 0) >= 200 then
        return tekil.answer('too_much_open');
    end if;
    insert into tekil.settlement_profile (name, version, content, state, operator_id, at)
    values (save_profile.name, coalesce(latest.version, 0) + 1, save_profile.content, 'unchecked', me.operator_id, clock_timestamp())
        on conflict do nothing;
    if not found then -- somebody saved it in this moment
        return tekil.answer('stale', jsonb_build_object('version', coalesce(latest.version, 0) + 1));
    end if;
    -- Of old versions only those stay that have read a file, and the one that can be used.
    delete from tekil.settlement_profile p
     where p.name = save_profile.name and p.version between 1 and latest.version - 49
       and p.version <> coalesce((select max(u.version) from tekil.settlement_profile u where u.name = p.name and u.state = 'usable'), 0)
       and not exists (select from tekil.settlement_file f where f.profile = p.name and f.profile_version = p.version);
    return tekil.answer('done', jsonb_build_object('name', save_profile.name, 'version', coalesce(latest.version, 0) + 1));
end
$$;
