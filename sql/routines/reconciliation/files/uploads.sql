-- A console uploads a file in chunks. Its length and SHA-256 are checked at the end.

-- Begins to take a file's bytes: what console.upload_begin does. The same content that somebody has brought whole, or that this
-- person has begun to bring, goes on where it is; what was imported before is not taken again, unless it is held: then it may be
-- read in another way. A person may have five open, and 1 GiB of a week or that nothing was imported from.
create or replace function tekil.upload_begin(me tekil.operator, name text, size_bytes bigint, sha256 text) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    hash bytea;
    known tekil.settlement_file;
    upload tekil.settlement_upload;
    opened int;
    kept bigint;
begin
    if not tekil.works_on_desk(me.role) then
        return tekil.answer('not_allowed');
    end if;
    if tekil.text_problem(upload_begin.name, 200, true) is not null or upload_begin.name ~ E'[/\\\\\n\t]'
       or coalesce(upload_begin.size_bytes, 0) < 1 or upload_begin.sha256 is null or upload_begin.sha256 !~ '^[0-9a-f]{64}$' then
        return tekil.answer('upload_invalid');
    end if;
    if upload_begin.size_bytes > 134217728 then
        return tekil.answer('file_too_large', '{"mostBytes":134217728}');
    end if;
    hash := decode(upload_begin.sha256, 'hex');
    select * into known from tekil.settlement_file f
     where f.raw_sha256 = hash and f.state = 'imported' and f.consequences <> 'held' order by f.file_id limit 1;
    if found then
        return tekil.answer('file_known', jsonb_build_object('fileId', known.file_id, 'name', known.name,
            'provider', (select v.name from tekil.provider v where v.provider_id = known.provider_id),
            'importedUs', (extract(epoch from known.imported_at) * 1000000)::bigint, 'importedBy', known.imported_by));
    end if;
    -- One of a person's calls at a time, so that the limits hold.
    perform from tekil.operator o where o.operator_id = me.operator_id for no key update;
    select * into upload from tekil.settlement_upload u
     where u.sha256 = hash and u.size_bytes = upload_begin.size_bytes and (u.state = 'whole' or u.state = 'open' and u.operator_id = me.operator_id)
     order by u.state desc, u.begun_at limit 1;
    if found then
        return tekil.answer('done', tekil.upload_standing(upload));
    end if;
    select count(*) filter (where u.state = 'open'), coalesce(sum(u.size_bytes), 0) into opened, kept
      from tekil.settlement_upload u
     where u.operator_id = me.operator_id and u.state <> 'gone'
       and (u.touched_at > clock_timestamp() - interval '7 days'
            or not exists (select from tekil.settlement_job j where j.upload_id = u.upload_id and j.file_id is not null));
    if opened >= 5 or kept + upload_begin.size_bytes > 1073741824 then
        return tekil.answer('too_much_open', jsonb_build_object('open', opened, 'bytes', kept));
    end if;
    insert into tekil.settlement_upload (upload_id, name, size_bytes, sha256, operator_id, state, begun_at, touched_at)
    values (gen_random_uuid(), upload_begin.name, upload_begin.size_bytes, hash, me.operator_id, 'open', clock_timestamp(), clock_timestamp())
    returning * into upload;
    return tekil.answer('done', tekil.upload_standing(upload));
end
$$;

-- Takes one piece: what console.upload_chunk does. In any order, and again; what came last counts.
create or replace function tekil.upload_chunk(me tekil.operator, upload_id uuid, number int, content bytea) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    upload tekil.settlement_upload;
    problem text;
    expected bigint;
begin
    select * into upload from tekil.settlement_upload u where u.upload_id = upload_chunk.upload_id for no key update;
    problem := coalesce(tekil.standing(me), tekil.upload_problem(me, upload), case when upload.state <> 'open' then 'object_state' end);
    if problem is not null then
        return tekil.answer(problem);
    end if;
    expected := least(524288, upload.size_bytes - upload_chunk.number::bigint * 524288);
    if coalesce(upload_chunk.number, -1) < 0 or expected < 1 or length(upload_chunk.content) is distinct from expected then
        return tekil.answer('upload_invalid', jsonb_build_object('expectedBytes', greatest(expected, 0)));
    end if;
    insert into tekil.settlement_piece as p (upload_id, number, content)
    values (upload.upload_id, upload_chunk.number, upload_chunk.content)
        on conflict (upload_id, number) do update set content = excluded.content where p.content <> excluded.content;
    update tekil.settlement_upload u set touched_at = clock_timestamp() where u.upload_id = upload.upload_id;
    return tekil.answer('done', tekil.upload_standing(upload));
end
$$;

-- Proves the length and the SHA-256 of what came: what console.upload_end does. Where it differs, pieces may be sent again.
create or replace function tekil.upload_end(me tekil.operator, upload_id uuid) returns jsonb
    language plpgsql
    set search_path = pg_catalog
    set lock_timeout = '4s'
as $$
#variable_conflict use_column
declare
    upload tekil.settlement_upload;
    problem text;
begin
    select * into upload from tekil.settlement_upload u where u.upload_id = upload_end.upload_id for no key update;
    problem := coalesce(tekil.upload_problem(me, upload), case when upload.state = 'gone' then 'object_state' end);
    if problem is not null then
        return tekil.answer(problem);
    end if;
    if upload.state = 'open' then
        if (select count(*) from tekil.settlement_piece p where p.upload_id = upload.upload_id) < (upload.size_bytes + 524287) / 524288 then
            return tekil.answer('pieces_missing', tekil.upload_standing(upload));
        end if;
        -- Put in order before they are joined: an ordered aggregate would sort the bytes themselves. It takes three times the
        -- file's size of memory, hence the limit of 128 MiB, and one at a time in the whole database.
        perform pg_advisory_xact_lock(hashtext('tekil.upload_end'));
        if (select sha256(string_agg(o.content, ''))
              from (select p.content from tekil.settlement_piece p where p.upload_id = upload.upload_id order by p.number) o) <> upload.sha256 then
            return tekil.answer('content_differs', tekil.upload_standing(upload));
        end if;
        update tekil.settlement_upload u set state = 'whole', touched_at = clock_timestamp()
         where u.upload_id = upload.upload_id returning * into upload;
    end if;
    return tekil.answer('done', tekil.upload_standing(upload));
end
$$;

-- Lets go of an upload that nothing was imported from: what console.upload_drop does.
create or replace function tekil.upload_drop(me tekil.operator, upload_id uuid) returns jsonb
    language plpgsql
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    upload tekil.settlement_upload;
    problem text;
begin
    select * into upload from tekil.settlement_upload u where u.upload_id = upload_drop.upload_id for no key update;
    problem := coalesce(tekil.upload_problem(me, upload),
        case when upload.state = 'gone' then 'no_change'
             when exists (select from tekil.settlement_job j where j.upload_id = upload.upload_id
                             and (j.state in ('queued', 'running') or j.file_id is not null)) then 'object_state' end);
    if problem is not null then
        return tekil.answer(problem);
    end if;
    delete from tekil.settlement_piece p where p.upload_id = upload.upload_id;
    update tekil.settlement_upload u set state = 'gone', touched_at = clock_timestamp() where u.upload_id = upload.upload_id;
    return tekil.answer('done');
end
$$;

-- Why this person may not go on with an upload, which is locked: a code, or null.
create or replace function tekil.upload_problem(me tekil.operator, upload tekil.settlement_upload) returns text
    language sql immutable
    set search_path = pg_catalog
as $$
    select case when not tekil.works_on_desk(me.role) then 'not_allowed'
                when upload.upload_id is null then 'no_such_object'
                when upload.operator_id <> me.operator_id then 'not_yours' end
$$;

-- What is there of an upload, for the facts of an answer: the size of a piece, how many there are, and which have come.
create or replace function tekil.upload_standing(upload tekil.settlement_upload) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select jsonb_build_object('uploadId', upload.upload_id, 'whole', upload.state = 'whole', 'pieceBytes', 524288,
               'pieces', (upload.size_bytes + 524287) / 524288,
               'have', (select coalesce(jsonb_agg(p.number order by p.number), '[]')
                          from tekil.settlement_piece p where p.upload_id = upload.upload_id))
$$;
