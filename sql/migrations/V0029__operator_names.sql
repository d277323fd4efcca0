-- An operator's identity includes the login's name. Logins that were renamed keep working under their current name.
-- A rename leaves the old name unused; after a dump the old name still exists, and the oid may be another person's.
update tekil.operator o set login = r.rolname
  from pg_catalog.pg_roles r
 where r.oid = o.login_oid and r.rolname ~ '^[a-z][a-z0-9_]{0,62}$' and r.rolname !~ '^tekil_' and not r.rolsuper
   and pg_catalog.pg_has_role(r.oid, 'tekil_' || o.role, 'member')
   and not exists (select from pg_catalog.pg_roles old where old.rolname = o.login)
   and not exists (select from tekil.operator other where other.login = r.rolname);

insert into tekil.action_code values
    ('login_unbound', 'refused', 'The operator is not bound to its database login. Run tekild server restored.'),
    ('needs_superuser', 'refused', 'PostgreSQL refused to change the login. Run tekild server restored as a superuser.');
