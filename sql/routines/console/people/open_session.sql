-- needs: console/version people/caller people/standing people/answer
-- Says that a person has opened a console, and what that console tells of itself; the audit log keeps it.
create function console.open_session(client jsonb default '{}') returns jsonb
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    answer jsonb := tekil.answer(coalesce(tekil.standing(tekil.caller()), 'done'));
begin
    perform tekil.write_audit('person', (select r.oid from pg_catalog.pg_roles r where r.rolname = session_user),
        session_user::text, 'session.open', 'session ' || pg_backend_pid(), null,
        jsonb_build_object('outcome', answer -> 'outcome', 'code', answer -> 'code', 'address', inet_client_addr(),
            'client', case when length(client::text) <= 4000 then client end));
    return answer;
end
$$;
revoke all on function console.open_session(jsonb) from public;
grant execute on function console.open_session(jsonb) to tekil_support, tekil_auditor, tekil_admin;
