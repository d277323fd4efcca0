-- needs: console/version people/caller people/standing people/answer
-- Audits an export. The console commits this before it reads the first row, and exports nothing unless the outcome is done.
create function console.record_export(subject text, format text, filter jsonb, row_count bigint) returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.answer(coalesce(tekil.standing(tekil.caller()), 'done'));
begin
    if (subject ~ '^(list|report|audit) [a-z0-9_/.-]{1,100}$' and format in ('csv', 'pdf', 'signed') and row_count >= 0
        and jsonb_typeof(filter) = 'object' and length(filter::text) <= 100000) is not true then
        raise exception 'an export needs a subject such as "list payments", a format, a filter object and a row count'
            using errcode = '22023';
    end if;
    perform tekil.write_audit('person', (select r.oid from pg_catalog.pg_roles r where r.rolname = session_user),
        session_user::text, 'data.export', subject, null,
        jsonb_build_object('outcome', answer -> 'outcome', 'code', answer -> 'code', 'format', format, 'filter', filter,
            'rows', row_count));
    return answer;
end
$$;
revoke all on function console.record_export(text, text, jsonb, bigint) from public;
grant execute on function console.record_export(text, text, jsonb, bigint) to tekil_support, tekil_auditor, tekil_admin;
