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
revoke all on function tekil.surplus_groups(text, text) from public;
grant execute on function tekil.surplus_groups(text, text) to tekil_login_maker;
