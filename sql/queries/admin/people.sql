-- The commands for operators.

-- name: logins
-- The enabled operators whose login does not exist.
select o.login from tekil.operator o
 where not o.disabled and not exists (select from pg_catalog.pg_roles r where r.rolname = o.login)
   and o.operator_id = (select max(n.operator_id) from tekil.operator n where n.login = o.login)
 order by o.operator_id

-- name: remake_login
-- Makes the login of a restored operator. See tekil.remake_login.
select tekil.remake_login($1, $2)

-- name: problems
-- Operators whose login does not agree with their row. See tekil.verify_operators.
select subject || ' ' || problem from tekil.verify_operators() order by subject collate "C"

-- name: rebind
-- Binds operators to the logins of the same name. See tekil.rebind_operators.
select login from tekil.rebind_operators() login order by login collate "C"

-- name: repair_grants
-- After pg_upgrade from 15, a superuser is the grantor of every membership, and tekil_login_maker cannot revoke them.
-- A superuser's session hands them back to it. In any other session this does nothing.
do $$
declare
    login record;
    membership record;
begin
    if not current_setting('is_superuser')::boolean or current_setting('server_version_num')::int < 160000 then
        return;
    end if;
    for login in
        select r.oid, r.rolname, o.external
          from tekil.bound_operator b
          join tekil.operator o on o.operator_id = b.operator_id
          join pg_catalog.pg_roles r on r.rolname = b.login
         where not pg_catalog.pg_has_role(r.oid, 'tekil_login_maker', 'member')
    loop
        -- ADMIN would let Tekil set the password of a login that it did not create.
        if not login.external then
            execute format('grant %I to tekil_login_maker with admin true, inherit false, set false', login.rolname);
        end if;
        for membership in
            select m.roleid::regrole as role, m.grantor::regrole as grantor
              from pg_catalog.pg_auth_members m join tekil.operator_role g on m.roleid = to_regrole('tekil_' || g.role)
             where m.member = login.oid and m.grantor <> 'tekil_login_maker'::regrole
        loop
            execute format('grant %s to %I granted by tekil_login_maker', membership.role, login.rolname);
            execute format('revoke %s from %I granted by %s', membership.role, login.rolname, membership.grantor);
        end loop;
    end loop;
end
$$
