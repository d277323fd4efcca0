-- needs: people/login_problem people/set_login_group people/unbind_stale_operators
-- Makes an existing login an operator. Its password and its other rights stay as they are.
-- Outcomes: done | change_invalid | needs_superuser.
create or replace function tekil.adopt_login(login text, role text) returns text
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    if tekil.login_problem(login, true) is not null then
        return 'change_invalid';
    end if;
    perform tekil.unbind_stale_operators();
    perform tekil.set_login_group(login, role);
    insert into tekil.operator (login_oid, login, role, external)
    select r.oid, r.rolname, adopt_login.role, true from pg_roles r where r.rolname = adopt_login.login;
    return 'done';
exception when insufficient_privilege then
    return 'needs_superuser';
end
$$;
alter function tekil.adopt_login(text, text) owner to tekil_login_maker;
revoke all on function tekil.adopt_login(text, text) from public;
grant execute on function tekil.adopt_login(text, text) to tekil_owner;
