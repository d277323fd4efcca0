-- The functions whose parsed body uses the row type of a table that gets a column with a default. $1: the migration's text.
-- For each, a statement that makes the function raise an error instead, and one that restores its body.
select format('create or replace function %s.%I(%s) returns %s language plpgsql as %L', p.pronamespace::regnamespace, p.proname,
              pg_get_function_arguments(p.oid), pg_get_function_result(p.oid),
              format('begin raise %L; end', 'call ' || p.proname || ' in a later migration than the one that adds the column')),
       pg_get_functiondef(p.oid)
  from pg_proc p
 where p.prosqlbody is not null and p.pronamespace in (to_regnamespace('tekil'), to_regnamespace('console'))
   and p.oid in (select d.objid
                   from regexp_matches($1::text, 'alter table (tekil\.\w+)\s[^;]*add column[^;]* default ', 'g') m
                   join pg_type t on t.typrelid = to_regclass(m[1])
                   join pg_depend d on d.refclassid = 'pg_type'::regclass and d.refobjid in (t.oid, t.typarray)
                  where d.classid = 'pg_proc'::regclass)
 order by p.oid
