-- needs: people/set_login_group people/bound_operator
-- Disables or enables an operator, or changes the role. Open sessions lose their rights at once.
-- Outcomes: done | no_such_object | no_change | change_invalid | login_unbound | needs_superuser (nothing changed) |
-- partly (disabled and unable to act, but PostgreSQL kept the login's group or LOGIN). Disabling needs no bound login.
create or replace function tekil.change_operator(operator_id bigint, change text, role text) returns text
    language plpgsql security definer
    set search_path = pg_catalog
as $$
#variable_conflict use_column
declare
    known tekil.operator;
    login pg_roles;
    outcome text := 'done';
begin
    select * into known from tekil.operator o where o.operator_id = change_operator.operator_id for no key update;
    if not found then
        return 'no_such_object';
    end if;
    select * into login from pg_roles r
     where r.rolname = known.login
       and not exists (select from tekil.operator n where n.login = known.login and n.operator_id > known.operator_id);
    if change = 'disable' then
        if known.disabled and (known.external or login.rolcanlogin is not true)
           and not exists (select from tekil.surplus_groups(login.rolname, null)) then
            return 'no_change';
        end if;
        update tekil.operator o set disabled = true, version = o.version + 1 where o.operator_id = known.operator_id;
        if login.oid is null then
            return outcome;
        end if;
        begin
            if not known.external then
                execute format('alter role %I nologin', known.login);
            end if;
        exception when insufficient_privilege then
            outcome := 'partly';
        end;
        begin
            perform tekil.set_login_group(known.login, null);
        exception when insufficient_privilege then
            outcome := 'partly';
        end;
        return outcome;
    end if;
    if login.oid is distinct from known.login_oid then
        return case when login.oid is null then 'no_such_object' else 'login_unbound' end;
    end if;
    if change = 'enable' then
        if not known.disabled then
            return 'no_change';
        end if;
        known.disabled := false;
        if not known.external then
            execute format('alter role %I login', known.login);
        end if;
    elsif change = 'role' and exists (select from tekil.operator_role r where r.role = change_operator.role) then
        if known.role = change_operator.role and not exists (select from tekil.surplus_groups(known.login, known.role))
           and exists (select from tekil.bound_operator b where b.operator_id = known.operator_id) then
            return 'no_change';
        end if;
        known.role := change_operator.role;
    else
        return 'change_invalid';
    end if;
    perform tekil.set_login_group(known.login, case when not known.disabled then known.role end);
    update tekil.operator o set role = known.role, disabled = known.disabled, version = o.version + 1
     where o.operator_id = known.operator_id;
    return outcome;
exception when insufficient_privilege then
    return 'needs_superuser';
end
$$;
alter function tekil.change_operator(bigint, text, text) owner to tekil_login_maker;
revoke all on function tekil.change_operator(bigint, text, text) from public;
grant execute on function tekil.change_operator(bigint, text, text) to tekil_owner;
