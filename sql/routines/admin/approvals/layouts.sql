-- The action confirm_layout: two operators confirm the open questions of a file, so that its provider's later files are
-- imported without them. It changes no line, and a quarantined file has to be imported again.

create or replace function tekil.preview_layout(object_id text) returns tekil.action_look
    language plpgsql stable
    set search_path = pg_catalog
as $$
declare
    look tekil.action_look;
    file tekil.settlement_file;
begin
    select * into file from tekil.settlement_file f
     where f.file_id = substring(preview_layout.object_id from '^[0-9]{1,18}$')::bigint;
    if not found then
        look.code := 'no_such_object';
        return look;
    end if;
    look.object_id := file.file_id::text;
    look.object_version := file.version;
    look.facts := jsonb_build_object('file', file.name, 'state', file.state);
    look.code := case when not exists (select from tekil.open_layout_question o where o.file_id = file.file_id)
                      then 'object_state' end;
    look.effect := jsonb_build_object('entries', '[]'::jsonb, 'reservation', null, 'providerCall', null,
        'profile', file.profile, 'layout', tekil.layout_questions(file.file_id));
    look.warnings := '[]';
    return look;
end
$$;

create or replace function tekil.run_layout(held tekil.action_request, posted_by text) returns tekil.action_run
    language sql
    set search_path = pg_catalog
as $$
    update tekil.layout_question q set confirmed_by = posted_by, confirmed_at = clock_timestamp()
     where q.file_id = held.object_id::bigint and q.confirmed_at is null;
    select 'executed', null::text, '{}'::jsonb;
$$;
