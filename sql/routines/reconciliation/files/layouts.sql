-- A table is ambiguous while a column that could change the money is unexplained. The reader raises a question for each
-- such column or word, and the questions that were confirmed for a provider and a profile are its layout.
--
-- A confirmation decides how money is read, so it needs what applying a file needs: the command line, or two operators.
-- Approving a held file confirms its questions, and voiding a file withdraws its confirmations.

-- The questions that no longer stop a provider's files.
create or replace view tekil.confirmed_layout as
select q.provider_id, q.profile, q.question
  from tekil.layout_question q
 cross join lateral (select * from tekil.settlement_file x where x.file_id = q.file_id offset 0) f
 where f.state <> 'voided' and (q.confirmed_at is not null or f.state = 'imported' and f.consequences = 'released');
grant select on tekil.confirmed_layout to tekil_engine;

-- The questions that wait for a confirmation. is_applied: their file has taken effect all the same.
create or replace view tekil.open_layout_question as
select q.file_id, q.question, q.provider_id, q.profile, q.why, q.reason, f.name as file_name, f.kind, f.profile_version,
       f.imported_at, f.state = 'imported' and f.consequences <> 'held' as is_applied
  from tekil.layout_question q
 cross join lateral (select * from tekil.settlement_file x where x.file_id = q.file_id offset 0) f
 where q.confirmed_at is null and f.state in ('imported', 'quarantined')
   and not exists (select from tekil.confirmed_layout c
                    where (c.provider_id, c.profile, c.question) = (q.provider_id, q.profile, q.question));

-- Whether ambiguous files are imported with an inbox item instead of being refused. That keeps the imports running that
-- an earlier release made with this profile, until their layout is first confirmed.
create or replace function tekil.is_layout_tolerated(provider bigint, profile_name text) returns boolean
    language sql stable
    set search_path = pg_catalog
as $$
    select not exists (select from tekil.confirmed_layout c where c.provider_id = provider and c.profile = profile_name)
           and exists (select from tekil.settlement_file f
                        where f.provider_id = provider and f.profile = profile_name and f.is_layout_checked is null
                          and f.state = 'imported' and f.consequences <> 'held')
$$;
grant execute on function tekil.is_layout_tolerated to tekil_engine;

-- Stores the questions of a file, as confirmed if `confirmer` is given. A file that has taken effect does not repeat
-- the questions that an earlier one has put in the inbox.
create or replace function tekil.store_layout_questions(file bigint, profile_name text, questions text[], whys text[],
    reasons text[], confirmer text) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    asking constant tekil.settlement_file := (select f from tekil.settlement_file f where f.file_id = file);
    is_applied constant boolean := asking.state = 'imported' and asking.consequences <> 'held';
begin
    insert into tekil.layout_question as q (file_id, question, provider_id, profile, why, reason, confirmed_by,
        confirmed_at)
    select distinct on (g.question) file, g.question, asking.provider_id, profile_name, g.why, g.reason::jsonb,
           confirmer, case when confirmer is not null then clock_timestamp() end
      from unnest(questions, whys, reasons) g (question, why, reason)
     where confirmer is not null or not is_applied
        or not exists (select from tekil.open_layout_question o
                        where (o.provider_id, o.profile, o.question) = (asking.provider_id, profile_name, g.question)
                          and o.is_applied)
        on conflict (file_id, question) do update
       set profile = excluded.profile, confirmed_by = excluded.confirmed_by, confirmed_at = excluded.confirmed_at;
    if confirmer is not null then
        perform tekil.write_audit('owner', null, confirmer, 'layout.confirm', asking.name, null,
            jsonb_build_object('fileId', file, 'profile', profile_name, 'questions', cardinality(questions)));
    end if;
end
$$;
grant execute on function tekil.store_layout_questions to tekil_engine;

-- The questions that were open when a file was imported, as [{why, reason}]; null if there were none. A request's
-- effect has them, so they must not change when another file confirms the same ones.
create or replace function tekil.layout_questions(file bigint) returns jsonb
    language sql stable
    set search_path = pg_catalog
as $$
    select jsonb_agg(jsonb_build_object('why', q.why, 'reason', q.reason) order by q.question collate "C")
      from tekil.layout_question q where q.file_id = file
$$;
