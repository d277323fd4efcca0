-- What running programs rely on: each function with its result, and each column of a view. Then the words
-- that create it in sql/routines.
-- A function is left out if a call with its arguments would be ambiguous, because another has defaults for the rest.
select p.oid::regprocedure || ' returns ' || pg_get_function_result(p.oid), 'function ' || p.pronamespace::regnamespace || '.' || p.proname || '('
  from pg_proc p
 where p.pronamespace in (to_regnamespace('tekil'), to_regnamespace('console')) and p.prokind = 'f'
   and not exists (select from pg_proc o
                    where o.pronamespace = p.pronamespace and o.proname = p.proname
                      and o.pronargs > p.pronargs and o.pronargs - o.pronargdefaults <= p.pronargs
                      and (o.proargtypes::oid[])[:p.pronargs - 1] = (p.proargtypes::oid[])[:p.pronargs - 1])
union all
select c.oid::regclass || '.' || a.attname || ' ' || format_type(a.atttypid, a.atttypmod),
       'view ' || c.relnamespace::regnamespace || '.' || c.relname
  from pg_class c join pg_attribute a on a.attrelid = c.oid
 where c.relnamespace in (to_regnamespace('tekil'), to_regnamespace('console')) and c.relkind = 'v'
