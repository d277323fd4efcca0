-- needs: people/text_problem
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
revoke all on function tekil.job_options_problem(text, text, jsonb) from public;
