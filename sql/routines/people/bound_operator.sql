-- The operators whose login's oid, name and group all agree with their row. An oid alone is not enough, because a dump
-- gives the same oids to other logins. A disabled operator has no group.
create or replace view tekil.bound_operator as
select o.operator_id, o.login, o.role, o.disabled
  from tekil.operator o
  join pg_catalog.pg_roles r on r.oid = o.login_oid and r.rolname = o.login
 where o.disabled or pg_catalog.pg_has_role(r.oid, 'tekil_' || o.role, 'member');
grant select on tekil.bound_operator to tekil_login_maker;
