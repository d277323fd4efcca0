-- Whether the owner and the engine with the prefix $1 exist, and the databases other than $2 (null: this one) that use them.
select o.role is not null, to_regrole($1::text || 'engine') is not null,
       (select string_agg(d.datname, ', ' order by d.datname) from pg_database d
         where d.datname <> coalesce($2::text, current_database())
           and (d.datdba = o.role or exists (select from pg_shdepend s where s.dbid = d.oid and s.deptype = 'o'
                                                and s.refclassid = 'pg_authid'::regclass and s.refobjid = o.role)))
  from to_regrole($1::text || 'owner') o (role)
