-- The prefix of this database's roles, from the owner of its schema, or of the database before the first migration.
-- No row if that is not one of Tekil's owner roles.
select p.prefix
  from pg_database d
  left join pg_namespace n on n.nspname = 'tekil'
 cross join substring(pg_get_userbyid(coalesce(n.nspowner, d.datdba))::text from '^(.*)owner$') p (prefix)
 where d.datname = current_database() and exists (select from pg_roles r where r.rolname = (p.prefix || 'login_maker')::name)
