-- The enabled operators whose login does not exist.
select o.login from tekil.operator o
 where not o.disabled and not exists (select from pg_catalog.pg_roles r where r.rolname = o.login)
   and o.operator_id = (select max(n.operator_id) from tekil.operator n where n.login = o.login)
 order by o.operator_id
