-- needs: people/bound_operator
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
revoke all on function tekil.keep_login_admin() from public;
select tekil.keep_login_admin();
