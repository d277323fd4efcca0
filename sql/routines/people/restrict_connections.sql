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
revoke all on function tekil.restrict_connections(boolean, boolean) from public;
