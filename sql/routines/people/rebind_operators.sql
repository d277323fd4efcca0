-- needs: people/unbind_stale_operators people/keep_login_admin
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
revoke all on function tekil.rebind_operators() from public;
