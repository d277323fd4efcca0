-- Each operator has a database login in one group role, so the database decides what they may do.

-- Makes a person's login in one group role, with a SCRAM verifier (never a password), and its operator row.
-- It belongs to tekil_login_maker, the only role that may make logins; only the owner calls it.
create or replace function tekil.make_operator(login text, role text, verifier text) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    if login !~ '^[a-z][a-z0-9_.]{0,62}$' or login ~ '^(pg_|tekil_)' or login in ('postgres', 'public', 'none') then
        raise exception 'a login has 1 to 63 of a-z, 0-9, _ and ., starts with a letter, and is not a reserved name'
            using errcode = '22023';
    end if;
    if role <> all (array['support', 'operations', 'finance', 'auditor', 'admin']) then
        raise exception 'no such role: %', role using errcode = '22023';
    end if;
    if verifier !~ '^SCRAM-SHA-256\$[0-9]+:' then
        raise exception 'a password reaches the server as a SCRAM verifier only' using errcode = '22023';
    end if;
    execute format('create role %I login inherit in role %I password %L', login, 'tekil_' || role, verifier);
    -- After a dump, another operator may still store the oid that the new login got.
    update tekil.operator o set login_oid = (4294967295 - o.operator_id)::oid
      from pg_roles r where r.rolname = make_operator.login and o.login_oid = r.oid;
    insert into tekil.operator (login_oid, login, role)
    select r.oid, r.rolname, make_operator.role from pg_roles r where r.rolname = make_operator.login;
    perform tekil.keep_login_admin();
end
$$;
alter function tekil.make_operator(text, text, text) owner to tekil_login_maker;
grant execute on function tekil.make_operator(text, text, text) to tekil_owner;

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
grant execute on function tekil.adopt_login(text, text) to tekil_owner;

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
grant execute on function tekil.change_operator(bigint, text, text) to tekil_owner;

-- Replaces the password of an operator's login. A reset also ends the login's connections, where PostgreSQL allows that.
-- Outcomes: done | login_unbound | not_allowed (an external login) | change_invalid | needs_superuser.
create or replace function tekil.set_password(operator_id bigint, verifier text, is_reset boolean) returns text
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    known tekil.operator;
begin
    select o.* into known from tekil.operator o join tekil.bound_operator b on b.operator_id = o.operator_id
     where o.operator_id = set_password.operator_id;
    if not found then
        return 'login_unbound';
    elsif known.external then
        return 'not_allowed';
    elsif coalesce(verifier, '') !~ '^SCRAM-SHA-256\$[0-9]{4,7}:[A-Za-z0-9+/]{22}==\$[A-Za-z0-9+/]{43}=:[A-Za-z0-9+/]{43}=$' then
        return 'change_invalid';
    end if;
    execute format('alter role %I password %L', known.login, verifier);
    begin
        -- Ending a session needs its login's privileges. From 16 on, a creator gets ADMIN on a login but not those.
        if is_reset and not pg_has_role(known.login_oid, 'usage') then
            execute format('grant %I to tekil_login_maker', known.login);
        end if;
        perform pg_terminate_backend(a.pid) from pg_stat_activity a where is_reset and a.usesysid = known.login_oid;
    exception when insufficient_privilege then null;
    end;
    return 'done';
exception when insufficient_privilege then
    return 'needs_superuser';
end
$$;
alter function tekil.set_password(bigint, text, boolean) owner to tekil_login_maker;
grant execute on function tekil.set_password(bigint, text, boolean) to tekil_owner;

-- Why a name cannot become an operator's login, as a code of tekil.setup_problem_text; or null.
-- An existing login must be an ordinary person's: approval rules do not bind a superuser or a member of a service role.
create or replace function tekil.login_problem(login text, is_existing boolean) returns text
    language sql stable
    set search_path = pg_catalog
as $$
    select case
        when coalesce(login, '') !~ case when is_existing then '^[A-Za-z][A-Za-z0-9_.@-]{0,62}$' else '^[a-z][a-z0-9_.]{0,62}$' end
             or login ~ '^(pg_|tekil_)' or login in ('postgres', 'public', 'none') then 'login'
        when not is_existing then case when r.oid is not null then 'taken' end
        when r.rolcanlogin is not true then 'no_login'
        when exists (select from tekil.operator o where o.login = login_problem.login and o.login_oid = r.oid) then 'taken'
        -- An operator of another database with the same groups, whose role there would change.
        when exists (select from tekil.surplus_groups(login, null))
             and exists (select from pg_database d cross join aclexplode(d.datacl) a
                          where d.datname <> current_database() and d.datdba = 'tekil_owner'::regrole and a.grantee = r.oid) then 'taken'
        when exists (select from pg_roles g
                      where pg_has_role(r.oid, g.oid, 'member')
                        and (g.rolsuper or g.rolcreaterole or g.rolreplication or g.rolname in ('tekil_owner', 'tekil_engine',
                             'pg_read_all_data', 'pg_write_all_data', 'pg_read_server_files', 'pg_write_server_files',
                             'pg_execute_server_program'))) then 'privileged_login' end
      from (select 1) one left join pg_roles r on r.rolname = login_problem.login
$$;
grant execute on function tekil.login_problem(text, boolean) to tekil_login_maker;

-- Puts a login into the group of one role, or into none. From PostgreSQL 16 on, REVOKE silently keeps the grants of other
-- grantors, so the result is checked: a group that remains raises insufficient_privilege.
create or replace function tekil.set_login_group(login text, role text) returns void
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    old text;
begin
    for old in select tekil.surplus_groups(login, null) loop
        execute format('revoke %I from %I', old, login);
    end loop;
    if exists (select from tekil.surplus_groups(login, role)) then
        raise exception 'a group of % was granted by another role', login using errcode = 'insufficient_privilege';
    end if;
    if role is not null then
        execute format('grant %I to %I', 'tekil_' || role, login);
    end if;
end
$$;
grant execute on function tekil.set_login_group(text, text) to tekil_login_maker;

-- Lets an operator's login connect while the operator is enabled. See tekil.restrict_connections.
create or replace function tekil.admit_operator() returns trigger
    language plpgsql security definer
    set search_path = pg_catalog
as $$
begin
    if exists (select from pg_roles r where r.oid = new.login_oid and r.rolname = new.login)
       and not has_database_privilege('public', current_database(), 'connect') then
        execute format(case when new.disabled then 'revoke connect on database %I from %I' else 'grant connect on database %I to %I' end,
                       current_database(), new.login);
    end if;
    return null;
end
$$;
create or replace trigger admit_operator after insert or update of login_oid, disabled on tekil.operator
    for each row execute function tekil.admit_operator();
