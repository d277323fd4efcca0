-- The roles Tekil stands on; safe to repeat. It needs a superuser, or an administrator with CREATEROLE.
-- Group roles are what a person is; a login is made in one of them by tekil.make_operator().
do $$
declare
    wanted text;
begin
    foreach wanted in array array['tekil_support', 'tekil_operations', 'tekil_finance', 'tekil_auditor', 'tekil_admin']
    loop
        if not exists (select from pg_catalog.pg_roles where rolname = wanted) then
            execute pg_catalog.format('create role %I nologin', wanted);
        end if;
    end loop;
    if not exists (select from pg_catalog.pg_roles where rolname = 'tekil_owner') then
        create role tekil_owner login;
    end if;
    if not exists (select from pg_catalog.pg_roles where rolname = 'tekil_engine') then
        create role tekil_engine login;
    end if;
    -- Only functions owned by this role make logins; nobody signs in as it.
    if not exists (select from pg_catalog.pg_roles where rolname = 'tekil_login_maker') then
        create role tekil_login_maker nologin createrole;
    end if;
end
$$;
-- Only missing memberships are granted: after pg_upgrade, the administrator may no longer grant the existing ones.
do $$
declare
    wanted record;
begin
    for wanted in
        select w.role, w.member, w.is_admin
          from (values ('tekil_support', 'tekil_operations', false),
                       ('tekil_operations', 'tekil_finance', false),
                       ('tekil_login_maker', 'tekil_owner', false),
                       -- From PostgreSQL 16 on, making a login in a group needs the group's ADMIN OPTION.
                       ('tekil_support', 'tekil_login_maker', true),
                       ('tekil_operations', 'tekil_login_maker', true),
                       ('tekil_finance', 'tekil_login_maker', true),
                       ('tekil_auditor', 'tekil_login_maker', true),
                       ('tekil_admin', 'tekil_login_maker', true)) w (role, member, is_admin)
         where not exists (select from pg_catalog.pg_auth_members m
                            where m.roleid = w.role::regrole and m.member = w.member::regrole
                              and (m.admin_option or not w.is_admin))
    loop
        execute pg_catalog.format('grant %I to %I %s', wanted.role, wanted.member,
                                  case when wanted.is_admin then 'with admin option' end);
    end loop;
end
$$;
-- An administrator must be in tekil_owner to create its database. From 16 on, setting a login's password needs ADMIN on it,
-- which its creator gets automatically. On 15 it is granted here, so that it is there after pg_upgrade.
do $$
begin
    if not exists (select from pg_catalog.pg_roles where rolname = current_user and rolcreaterole and not rolsuper) then
        return;
    elsif pg_catalog.current_setting('server_version_num')::int < 160000 then
        execute pg_catalog.format('grant tekil_owner, tekil_engine to %I with admin option', current_user);
    elsif not pg_catalog.pg_has_role('tekil_owner', 'set') then
        execute pg_catalog.format('grant tekil_owner to %I', current_user);
    end if;
end
$$;
