-- Uploads, their jobs and settlement profiles.

-- Announces a settlement file; its bytes follow by console.upload_chunk.
create function console.upload_begin(client_action_id uuid, name text, size_bytes bigint, sha256 text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'upload.begin', jsonb_build_array(name, size_bytes, sha256));
begin
    if answer is null then
        answer := tekil.upload_begin(tekil.caller(), name, size_bytes, sha256);
        perform tekil.end_act(client_action_id, 'upload.begin', name, answer, jsonb_build_object('sha256', sha256, 'bytes', size_bytes, 'uploadId', answer -> 'facts' -> 'uploadId'));
    end if;
    return answer;
end
$$;
grant execute on function console.upload_begin(uuid, text, bigint, text) to tekil_operations;

-- Stores one chunk of an announced file, numbered from 0. A repeat changes nothing, so it needs no action id.
create function console.upload_chunk(upload_id uuid, number int, content bytea) returns jsonb
    language sql security definer
    set search_path = pg_catalog
as $$
    select tekil.upload_chunk(tekil.caller(), upload_id, number, content)
$$;
grant execute on function console.upload_chunk(uuid, int, bytea) to tekil_operations;

-- Ends an upload, and verifies its length and SHA-256.
create function console.upload_end(client_action_id uuid, upload_id uuid) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'upload.end', jsonb_build_array(upload_id));
begin
    if answer is null then
        answer := tekil.upload_end(tekil.caller(), upload_id);
        perform tekil.end_act(client_action_id, 'upload.end', upload_id::text, answer, '{}');
    end if;
    return answer;
end
$$;
grant execute on function console.upload_end(uuid, uuid) to tekil_operations;

-- Cancels one of the caller's own jobs.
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
grant execute on function console.cancel_job(uuid, uuid) to tekil_operations;

-- The engines' jobs on uploaded files, by (requested_at, job_id). Support sees counts, but no names or records.
create view console.job as
select j.job_id, j.kind, j.upload_id, case when console.reads_customers() then u.name end as file_name, u.size_bytes,
       j.provider_id, v.name as provider, j.profile, j.state, j.phase, j.done_bytes, j.total_bytes,
       case when console.reads_customers() then j.result
            when j.kind <> 'survey' and j.draft is null
            then j.result - array['firstLines', 'rejects', 'findings', 'member', 'members', 'unknownColumns', 'questions', 'sheet', 'sheets']
                     #- '{import,known}' #- '{import,why}' #- '{import,reason}' end as result,
       case when console.reads_customers() then j.problem end as problem,
       o.login as requested_by, j.requested_at, j.started_at, j.ended_at, j.lease_holder as engine, j.file_id,
       b.login as brought_by, u.state <> 'gone' as can_be_read, j.cancel_at is not null as is_cancelled,
       (extract(epoch from j.requested_at) * 1000000)::bigint as requested_us,
       (extract(epoch from j.started_at) * 1000000)::bigint as started_us,
       (extract(epoch from j.ended_at) * 1000000)::bigint as ended_us,
       case when console.reads_customers() then j.sheet end as sheet, j.draft is not null as is_draft,
       case when console.reads_customers() then j.reason end as reason
  from tekil.settlement_job j
  join tekil.settlement_upload u on u.upload_id = j.upload_id
  join tekil.operator o on o.operator_id = j.requested_by
  join tekil.operator b on b.operator_id = u.operator_id
  left join tekil.provider v on v.provider_id = j.provider_id;
grant select on console.job to tekil_support, tekil_auditor, tekil_admin;

-- Saves the next version of a settlement profile. `version` is the one that was edited, or null for a new profile.
create function console.save_profile(client_action_id uuid, name text, content text, version int) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'profile.save', jsonb_build_array(name, content, version));
begin
    if answer is null then
        answer := tekil.save_profile(tekil.caller(), name, content, version);
        perform tekil.end_act(client_action_id, 'profile.save', name, answer, jsonb_build_object('version', answer -> 'facts' -> 'version'));
    end if;
    return answer;
end
$$;
grant execute on function console.save_profile(uuid, text, text, int) to tekil_operations, tekil_admin;

-- The latest version of each settlement profile: the shipped ones, as an engine stored them, and the operators' own.
create view console.settlement_profile as
select p.name, p.content, p.version, case p.version when 0 then 'shipped' else 'entry' end as origin, p.state, p.problem,
       o.login as changed_by, p.at as changed_at, p.title, (extract(epoch from p.at) * 1000000)::bigint as changed_us,
       p.reason
  from tekil.settlement_profile p left join tekil.operator o on o.operator_id = p.operator_id
 where not exists (select from tekil.settlement_profile n where n.name = p.name and n.version > p.version);
grant select on console.settlement_profile to tekil_support, tekil_auditor, tekil_admin;

-- Has an engine preview or import an upload. A null provider or profile is detected from the file.
create function console.start_job(client_action_id uuid, kind text, upload_id uuid, provider_id bigint, profile text) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'job.start', jsonb_build_array(kind, upload_id, provider_id, profile));
begin
    if answer is null then
        answer := tekil.start_job(tekil.caller(), kind, upload_id, provider_id, profile, '{}');
        perform tekil.end_act(client_action_id, 'job.start', concat(kind, ' ', upload_id), answer, jsonb_build_object('jobId', answer -> 'facts' -> 'jobId'));
    end if;
    return answer;
end
$$;
grant execute on function console.start_job(uuid, text, uuid, bigint, text) to tekil_operations;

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
grant execute on function console.start_job(uuid, text, uuid, bigint, text, jsonb) to tekil_operations;

-- Discards an upload from which nothing was imported.
create function console.upload_drop(client_action_id uuid, upload_id uuid) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.begin_act(client_action_id, 'upload.drop', jsonb_build_array(upload_id));
begin
    if answer is null then
        answer := tekil.upload_drop(tekil.caller(), upload_id);
        perform tekil.end_act(client_action_id, 'upload.drop', upload_id::text, answer, '{}');
    end if;
    return answer;
end
$$;
grant execute on function console.upload_drop(uuid, uuid) to tekil_operations;

-- What a settlement file leaves unexplained, until its layout is confirmed.
create view console.layout_question as
select o.file_id, o.profile, o.why, o.reason from tekil.open_layout_question o;
grant select on console.layout_question to tekil_support, tekil_auditor, tekil_admin;
