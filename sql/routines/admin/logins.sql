-- Keeps operators bound to their logins through restores and PostgreSQL upgrades.

-- The operators whose login's oid, name and group all agree with their row. An oid alone is not enough, because a dump
-- gives the same oids to other logins. A disabled operator has no group.
create or replace view tekil.bound_operator as
select o.operator_id, o.login, o.role, o.disabled
  from tekil.operator o
  join pg_catalog.pg_roles r on r.oid = o.login_oid and r.rolname = o.login
 where o.disabled or pg_catalog.pg_has_role(r.oid, 'tekil_' || o.role, 'member');
grant select on tekil.bound_operator to tekil_login_maker;

-- Binds each operator to the login of the same name, and returns the names that changed. It grants no group, so a login
-- outside its operator's group still cannot act. Of several operators with one name, the newest gets the login.
create or replace function tekil.rebind_operators() returns setof text
    language plpgsql
    set search_path = pg_catalog
as $$
begin
    perform tekil.unbind_stale_operators();
    return query
    update tekil.operator o set login_oid = r.oid
      from pg_roles r
     where r.rolname = o.login and not exists (select from tekil.operator b where b.login_oid = r.oid)
       and o.operator_id = (select max(n.operator_id) from tekil.operator n where n.login = o.login)
    returning o.login;
    perform tekil.keep_login_admin();
end
$$;

-- Makes the login of an operator whose row was restored: a backup holds the person, not the login or its password.
-- It belongs to tekil_login_maker; only the owner calls it.
create or replace function tekil.remake_login(login text, verifier text) returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    known tekil.operator;
begin
    select * into known from tekil.operator o where o.login = remake_login.login order by o.operator_id desc limit 1;
    if not found or known.disabled then
        raise exception 'no operator has the login %', login using errcode = '22023';
    end if;
    if verifier !~ '^SCRAM-SHA-256\$[0-9]+:' then
        raise exception 'a password reaches the server as a SCRAM verifier only' using errcode = '22023';
    end if;
    perform tekil.unbind_stale_operators();
    execute format('create role %I login inherit in role %I password %L', login, 'tekil_' || known.role, verifier);
    update tekil.operator o set login_oid = r.oid, external = false
      from pg_roles r where r.rolname = known.login and o.operator_id = known.operator_id;
    perform tekil.keep_login_admin();
end
$$;
grant select (login, role, disabled, login_oid), update (login_oid, external) on tekil.operator to tekil_login_maker;
alter function tekil.remake_login(text, text) owner to tekil_login_maker;
grant execute on function tekil.remake_login(text, text) to tekil_owner;

-- Frees every stored oid that no longer belongs to its operator's login, so that the oid's new holder can be bound.
create or replace function tekil.unbind_stale_operators() returns void
    language sql
    set search_path = pg_catalog
as $$
    update tekil.operator o set login_oid = (4294967295 - o.operator_id)::oid
     where not exists (select from pg_roles r where r.oid = o.login_oid and r.rolname = o.login)
$$;
grant execute on function tekil.unbind_stale_operators() to tekil_login_maker;

-- From PostgreSQL 16 on, altering a login needs ADMIN on it, which its creator gets automatically. On 15 it is granted
-- here, so that operators can still be disabled after pg_upgrade.
create or replace function tekil.keep_login_admin() returns void
    language plpgsql security definer
    set search_path = pg_catalog
as $$
declare
    login text;
begin
    for login in
        select b.login from tekil.bound_operator b join pg_roles r on r.rolname = b.login
          join tekil.operator o on o.operator_id = b.operator_id and not o.external
         where current_setting('server_version_num')::int < 160000
           and not pg_has_role('tekil_login_maker', r.oid, 'member') and not pg_has_role(r.oid, 'tekil_login_maker', 'member')
    loop
        execute format('grant %I to tekil_login_maker with admin option', login);
    end loop;
end
$$;
alter function tekil.keep_login_admin() owner to tekil_login_maker;

-- The operator groups that were granted to a login directly and that the given role does not include. A null role includes none.
create or replace function tekil.surplus_groups(login text, role text) returns setof text
    language sql stable
    set search_path = pg_catalog
as $$
    select distinct g.rolname::text
      from pg_roles l
      join pg_auth_members m on m.member = l.oid
      join pg_roles g on g.oid = m.roleid
      join tekil.operator_role r on g.rolname = 'tekil_' || r.role
     where l.rolname = surplus_groups.login and pg_has_role('tekil_' || surplus_groups.role, g.oid, 'member') is not true
$$;
grant execute on function tekil.surplus_groups(text, text) to tekil_login_maker;

-- Closes a database that every login can connect to. An operator's group does not admit it, because a copy of the database on the
-- same server has the same groups. Unless the database is new, other logins keep their access, such as those of reports and backups,
-- except another installation's. Returns the members of its groups that are not its operators, and a null login if it stays open.
create or replace function tekil.restrict_connections(is_new boolean, shares_roles boolean) returns table (login text, is_admitted boolean)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    was_open constant boolean := has_database_privilege('public', current_database(), 'connect');
    known record;
begin
    if was_open then
        execute format('revoke connect on database %I from public', current_database());
        execute format('grant connect on database %I to tekil_engine, pg_monitor, pg_read_all_data', current_database());
    end if;
    -- Only the database's owner can close it.
    return query select null::text, true where has_database_privilege('public', current_database(), 'connect');
    for known in
        select r.rolname, has_database_privilege(r.oid, current_database(), 'connect') as can_connect,
               (select bool_and(o.disabled) from tekil.operator o where o.login = r.rolname) as is_disabled,
               exists (select from tekil.operator_role g where pg_has_role(r.oid, 'tekil_' || g.role, 'member')) as has_our_group,
               exists (select from pg_roles g where g.rolname ~ '^tekil_(.+_)?(engine|support|auditor|admin)$'
                          and pg_has_role(r.oid, g.oid, 'member')) as has_any_group
          from pg_roles r
         where r.rolcanlogin and not pg_has_role(r.oid, 'tekil_owner', 'usage') order by r.rolname
    loop
        login := known.rolname;
        is_admitted := known.can_connect or coalesce(not known.is_disabled, was_open and not is_new and case
            when pg_has_role(login, 'tekil_owner', 'member') or pg_has_role(login, 'tekil_engine', 'member') then true
            when known.has_our_group then not shares_roles else not known.has_any_group end);
        if is_admitted and not known.can_connect then
            execute format('grant connect on database %I to %I', current_database(), login);
        end if;
        if known.has_our_group and known.is_disabled is null and (was_open or is_admitted) then
            return next;
        end if;
    end loop;
end
$$;

-- Each operator's login exists, is bound, and has exactly the operator's group. A row names a problem and its remedy.
create or replace function tekil.verify_operators() returns table (subject text, problem text)
    language sql stable security definer
    set search_path = pg_catalog
as $$
    select 'operator ' || o.login, p.problem
      from tekil.operator o
      left join pg_roles r on r.rolname = o.login
     cross join lateral (select string_agg(g, ', ' order by g) as names
                           from tekil.surplus_groups(o.login, case when not o.disabled then o.role end) g) surplus
     cross join lateral (select case
         when o.disabled then case when surplus.names is not null
             then 'is disabled, but its login is still in ' || surplus.names || '; run tekild admin operator disable' end
         when r.oid is null then 'has no login; run tekild server restored, or disable the operator'
         when r.oid <> o.login_oid then 'is not bound to its login; run tekild server restored'
         when not pg_has_role(r.oid, 'tekil_' || o.role, 'member')
             then 'is not in tekil_' || o.role || '; run tekild admin operator role'
         when surplus.names is not null
             then 'has the role ' || o.role || ', but is also in ' || surplus.names || '; run tekild admin operator role'
         end as problem) p
     where p.problem is not null
       and o.operator_id = (select max(n.operator_id) from tekil.operator n where n.login = o.login)
$$;
grant execute on function tekil.verify_operators() to tekil_engine;
