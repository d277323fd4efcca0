-- needs: people/bound_operator
-- Closes a database that every login can connect to. An operator's group does not admit it, because a copy of the database on the
-- same server has the same groups. Unless the database is new, other logins keep their access, such as those of reports and backups,
-- except another installation's. Returns the members of its groups that are not its operators.
create or replace function tekil.restrict_connections(is_new boolean, shares_roles boolean) returns table (login text, is_admitted boolean)
    language plpgsql
    set search_path = pg_catalog
as $$
declare
    known record;
begin
    if not has_database_privilege('public', current_database(), 'connect') then
        -- A dump may have been loaded into a database that was already closed.
        for known in select b.login from tekil.bound_operator b where not b.disabled loop
            execute format('grant connect on database %I to %I', current_database(), known.login);
        end loop;
        return;
    end if;
    execute format('revoke connect on database %I from public', current_database());
    execute format('grant connect on database %I to tekil_engine, pg_monitor, pg_read_all_data', current_database());
    for known in
        select r.rolname,
               (select bool_and(o.disabled) from tekil.operator o where o.login = r.rolname) as is_disabled,
               exists (select from tekil.operator_role g where pg_has_role(r.oid, 'tekil_' || g.role, 'member')) as has_our_group,
               exists (select from pg_roles g where g.rolname ~ '^tekil_(.+_)?(engine|support|auditor|admin)$'
                          and pg_has_role(r.oid, g.oid, 'member')) and not pg_has_role(r.oid, 'tekil_engine', 'member') as has_any_group
          from pg_roles r
         where r.rolcanlogin and not has_database_privilege(r.oid, current_database(), 'connect') order by r.rolname
    loop
        login := known.rolname;
        is_admitted := coalesce(not known.is_disabled,
                                not is_new and case when known.has_our_group then not shares_roles else not known.has_any_group end);
        if is_admitted then
            execute format('grant connect on database %I to %I', current_database(), login);
        end if;
        if known.has_our_group and known.is_disabled is null then
            return next;
        end if;
    end loop;
end
$$;
revoke all on function tekil.restrict_connections(boolean, boolean) from public;
