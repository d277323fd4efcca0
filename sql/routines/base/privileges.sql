-- What holds for every function. It runs last, at every rebuild.

-- PostgreSQL lets everybody execute a new function. Here only the roles that its file names may.
do $$
declare
    each regprocedure;
begin
    for each in select p.oid from pg_catalog.pg_proc p
                 where p.pronamespace in ('tekil'::regnamespace, 'console'::regnamespace)
                   and pg_catalog.has_function_privilege('public', p.oid, 'execute')
    loop
        execute format('revoke all on function %s from public', each);
    end loop;
end
$$;

-- Every function looks for names in pg_catalog first, and last where a session may make its own: left unnamed, pg_temp
-- comes first, and a temporary table or type of the caller would stand in for the system's.
do $$
declare
    each regprocedure;
begin
    for each in select p.oid from pg_catalog.pg_proc p
                 where p.pronamespace in ('tekil'::regnamespace, 'console'::regnamespace) and p.prokind = 'f'
                   and p.proconfig @> array['search_path=pg_catalog']
    loop
        execute format('alter function %s set search_path = pg_catalog, pg_temp', each);
    end loop;
end
$$;
