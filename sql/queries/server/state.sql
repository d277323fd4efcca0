-- What server init finds: this login's rights, and the database $1 if it exists.
select r.rolname::text, r.rolsuper or (r.rolcreaterole and r.rolcreatedb), pg_get_userbyid(d.datdba)::text,
       pg_encoding_to_char(d.encoding)
  from pg_roles r left join pg_database d on d.datname = $1::text
 where r.rolname = current_user
