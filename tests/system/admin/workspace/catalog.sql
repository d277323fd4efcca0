-- Everything that Tekil has defined in a database, as a JSON object of definitions by object name.
-- A table or a type is listed with its columns in order, because routines build rows by position.
with own as (select n.oid, n.nspname, n.nspowner, n.nspacl from pg_namespace n where n.nspname in ('tekil', 'console')),
relation as (
    select c.*, n.nspname || '.' || c.relname as name from pg_class c join own n on n.oid = c.relnamespace
     where c.relkind not in ('i', 'I') and not c.relispartition),
attribute as (
    select r.oid as relation_id, r.name as relation, a.* from relation r join pg_attribute a on a.attrelid = r.oid
     where a.attnum > 0 and not a.attisdropped),
object (name, definition, owner, acl) as (
    select 'schema ' || n.nspname, '', n.nspowner, n.nspacl from own n
    union all
    select case r.relkind when 'v' then 'view ' when 'c' then 'type ' when 'S' then 'sequence ' else 'table ' end || r.name,
           concat_ws(' ', r.relkind, r.relpersistence, r.relrowsecurity, pg_get_partkeydef(r.oid),
               array(select o from unnest(r.reloptions) o order by o), pg_get_viewdef(r.oid, true),
               (select row (s.seqtypid::regtype, s.seqincrement, s.seqmin, s.seqmax, s.seqcache, s.seqcycle)
                  from pg_sequence s where s.seqrelid = r.oid),
               (select string_agg(concat_ws(' ', a.attname, format_type(a.atttypid, a.atttypmod),
                           nullif(a.attcollation, 0)::regcollation, a.attnotnull, a.attidentity, a.attgenerated,
                           pg_get_expr(d.adbin, d.adrelid, true)), ', ' order by a.attnum)
                  from attribute a left join pg_attrdef d on (d.adrelid, d.adnum) = (a.attrelid, a.attnum)
                 where a.relation_id = r.oid)),
           r.relowner, coalesce(r.relacl, acldefault(case r.relkind when 'S' then 's' else 'r' end::"char", r.relowner))
      from relation r
    union all
    select 'column ' || a.relation || '.' || a.attname, '', null, a.attacl from attribute a where a.attacl <> '{}'
    union all
    select 'type ' || t.oid::regtype,
           concat_ws(' ', t.typtype, format_type(t.typbasetype, t.typtypmod), t.typnotnull,
               array(select e.enumlabel from pg_enum e where e.enumtypid = t.oid order by e.enumsortorder)),
           t.typowner, t.typacl
      from pg_type t join own n on n.oid = t.typnamespace where t.typtype in ('e', 'd')
    union all
    select 'constraint ' || k.conname || ' of ' || coalesce(r.name, k.contypid::regtype::text),
           pg_get_constraintdef(k.oid, true), null, null
      from pg_constraint k join own n on n.oid = k.connamespace left join relation r on r.oid = k.conrelid
     where r.oid is not null or k.contypid <> 0
    union all
    select 'index ' || i.indexrelid::regclass, pg_get_indexdef(i.indexrelid, 0, true) || ' ' || i.indisvalid, null, null
      from pg_index i join relation r on r.oid = i.indrelid
    union all
    select 'trigger ' || g.tgname || ' of ' || r.name, pg_get_triggerdef(g.oid, true) || ' ' || g.tgenabled::text,
           null, null
      from pg_trigger g join relation r on r.oid = g.tgrelid where not g.tgisinternal
    union all
    select 'policy ' || p.policyname || ' of ' || p.tablename, p::text, null, null
      from pg_policies p join own n on n.nspname = p.schemaname
    union all
    select 'function ' || p.oid::regprocedure,
           case p.prokind when 'a' then (select row (a.aggtransfn, a.aggfinalfn, a.agginitval)::text
                                           from pg_aggregate a where a.aggfnoid = p.oid)
                else pg_get_functiondef(p.oid) end,
           p.proowner, coalesce(p.proacl, acldefault('f', p.proowner))
      from pg_proc p join own n on n.oid = p.pronamespace)
select jsonb_object_agg(o.name, concat_ws(E'\n', d.definition, 'owner ' || o.owner::regrole,
           array(select g::text from unnest(o.acl) g order by 1)))
  from object o
 -- A restore parses a definition again, which names the constants in a UNION and spaces VALUES differently.
 cross join regexp_replace(replace(o.definition, '( VALUES', '(VALUES'), '(::\w+) AS (text|int[248])\M', '\1', 'g')
       d (definition)
