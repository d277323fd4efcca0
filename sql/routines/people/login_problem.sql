-- needs: people/surplus_groups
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
revoke all on function tekil.login_problem(text, boolean) from public;
grant execute on function tekil.login_problem(text, boolean) to tekil_login_maker;
