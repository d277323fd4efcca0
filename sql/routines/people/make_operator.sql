-- needs: people/keep_login_admin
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
revoke all on function tekil.make_operator(text, text, text) from public;
grant execute on function tekil.make_operator(text, text, text) to tekil_owner;
