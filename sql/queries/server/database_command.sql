-- The command that creates the database $1 for the owner $2, with a workspace's locale where the server has it.
select format('create database %I owner %I template template0 encoding %L locale_provider libc locale %L', $1::text, $2::text,
              'UTF8', coalesce((select min(c.collcollate) from pg_collation c
                                 where c.collprovider = 'c' and c.collcollate in ('C.utf8', 'C.UTF-8')), 'C'))
