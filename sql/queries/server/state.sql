-- What server init finds: this login's rights, the two service logins, and the database $1 if it exists.
select r.rolname::text, r.rolsuper or (r.rolcreaterole and r.rolcreatedb),
       to_regrole('tekil_owner') is not null, to_regrole('tekil_engine') is not null,
       pg_get_userbyid(d.datdba)::text, pg_encoding_to_char(d.encoding)
  from pg_roles r left join pg_database d on d.datname = $1::text
 where r.rolname = current_user
