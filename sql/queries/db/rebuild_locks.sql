-- The statements that lock what a rebuild of the routines may change. $1: the texts of the routines that have triggers.
-- Every operation locks its idempotency record first, so that table's lock lets the running ones end. Then come the tables whose
-- triggers change, and the views. LOCK would also lock a view's tables, so a view gets its own owner again instead.
with triggered as (
    select to_regclass(m[3]) as relation,
           bool_or(m[1] is not null and exists (select from pg_trigger t where t.tgrelid = to_regclass(m[3]) and t.tgname = m[2])) as is_dropped
      from unnest($1::text[]) r (source), regexp_matches(r.source, '(drop )?trigger (?:if exists )?(\w+) [\w, ]*on (tekil\.\w+)', 'g') m
     where encode(sha256(convert_to(r.source, 'UTF8')), 'hex') not in (select s.checksum from tekil.routine_source s)
     group by 1)
select case c.relkind when 'v' then format('alter view %s owner to %s', c.oid::regclass, c.relowner::regrole)
       else format('lock table %s in %s mode', c.oid::regclass,
                   case when t.is_dropped then 'access exclusive' when g.is_first then 'exclusive' else 'share row exclusive' end) end
  from pg_class c left join triggered t on t.relation = c.oid
 cross join lateral (select c.oid = to_regclass('tekil.idempotency_record') as is_first) g
 where c.relnamespace in (to_regnamespace('tekil'), to_regnamespace('console')) and pg_has_role(c.relowner, 'usage')
   and (c.relkind = 'v' or t.relation is not null or g.is_first)
 order by not g.is_first, c.relkind = 'v', c.relnamespace = to_regnamespace('tekil'), c.oid
