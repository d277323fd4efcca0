-- Each limit on this login's connections: its name, its size and how many are free. The one with the fewest free comes first.
select l.name, l.size, greatest(l.size - l.used, 0) as free
  from pg_roles r
  join pg_database d on d.datname = current_database()
 cross join lateral (select count(*) as on_server, count(*) filter (where a.usesysid = r.oid) as of_login,
                            count(*) filter (where a.datid = d.oid) as to_database
                       from pg_stat_get_activity(null) a where a.datid is not null and a.usesysid is not null) u
 cross join lateral (values
       ('max_connections', current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
                           - coalesce(current_setting('reserved_connections', true)::int, 0), u.on_server),
       ('the connection limit of the login ' || r.rolname, case when not r.rolsuper then r.rolconnlimit end, u.of_login),
       ('the connection limit of the database ' || d.datname, case when not r.rolsuper then d.datconnlimit end, u.to_database)
     ) l (name, size, used)
 where r.rolname = session_user and l.size >= 0
 order by free
