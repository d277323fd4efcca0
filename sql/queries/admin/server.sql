-- The commands for a PostgreSQL server.

-- name: password_command
-- The command that gives the login $1 the SCRAM verifier $2. ALTER ROLE takes no parameters.
select format('alter role %I password %L', $1::text, $2::text)

-- name: database_command
-- The command that creates the database $1 for the owner $2, with a workspace's locale where the server has it.
select format('create database %I owner %I template template0 encoding %L locale_provider libc locale %L', $1::text, $2::text,
              'UTF8', coalesce((select min(c.collcollate) from pg_collation c
                                 where c.collprovider = 'c' and c.collcollate in ('C.utf8', 'C.UTF-8')), 'C'))

-- name: restrict_connections
-- See tekil.restrict_connections.
select login, is_admitted from tekil.restrict_connections($1, $2)

-- name: state
-- What server init finds: this login's rights, and the database $1 if it exists.
select r.rolname::text, r.rolsuper or (r.rolcreaterole and r.rolcreatedb), pg_get_userbyid(d.datdba)::text,
       pg_encoding_to_char(d.encoding)
  from pg_roles r left join pg_database d on d.datname = $1::text
 where r.rolname = current_user

-- name: role_use
-- Whether the owner and the engine with the prefix $1 exist, and the databases other than $2 (null: this one) that use them.
select o.role is not null, to_regrole($1::text || 'engine') is not null,
       (select string_agg(d.datname, ', ' order by d.datname) from pg_database d
         where d.datname <> coalesce($2::text, current_database())
           and (d.datdba = o.role or exists (select from pg_shdepend s where s.dbid = d.oid and s.deptype = 'o'
                                                and s.refclassid = 'pg_authid'::regclass and s.refobjid = o.role)))
  from to_regrole($1::text || 'owner') o (role)
