-- Lets the sessions of a reused database plan each statement once. The routines keep their text, rights and other settings.
-- Only for TEKIL_TEST_KEEP_PLANS: see "The short run" in tests/README.md.
create schema inlined_tekil;
create schema inlined_console;
grant usage on schema inlined_tekil, inlined_console to public;

do $outer$
declare
    f record;
    call text;
begin
    for f in select p.oid::regprocedure as name from pg_proc p where 'plan_cache_mode=force_custom_plan' = any (p.proconfig) loop
        execute format('alter function %s reset plan_cache_mode', f.name);
    end loop;

    -- An SQL function with a SET clause is planned again for every query. It becomes a PL/pgSQL function, which keeps
    -- its plan, around a copy without that clause, which the planner inlines.
    for f in
        select p.oid, format('inlined_%s.%I', p.pronamespace::regnamespace, p.proname) as copy, p.prosrc, p.proretset, p.pronargs,
               pg_get_function_result(p.oid) as result
          from pg_proc p join pg_language l on l.oid = p.prolang join pg_type t on t.oid = p.prorettype
         where p.pronamespace in ('tekil'::regnamespace, 'console'::regnamespace) and l.lanname = 'sql'
           and p.proconfig is not null and p.provolatile = 's' and p.prosqlbody is null and p.provariadic = 0
           and (p.proretset or t.typtype = 'b') and not coalesce(p.proargmodes && '{o,b}', false)
           and (select count(*) = count(distinct name) from unnest(p.proargnames) name) -- as PL/pgSQL requires
    loop
        execute format('create function %s(%s) returns %s language sql stable as %L', f.copy,
                       pg_get_function_identity_arguments(f.oid), case when f.proretset then '' else 'setof ' end || f.result, f.prosrc);
        call := format('select * from %s(%s)', f.copy, (select string_agg('$' || n, ', ') from generate_series(1, f.pronargs) n));
        execute replace(replace(pg_get_functiondef(f.oid), f.prosrc,
                                format(case when f.proretset then 'begin return query %s; end' else 'begin return (%s limit 1); end' end, call)),
                        'LANGUAGE sql', 'LANGUAGE plpgsql');
    end loop;
end $outer$;
grant execute on all functions in schema inlined_tekil, inlined_console to public;
