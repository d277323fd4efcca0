-- Those of Tekil's roles with the prefix $1 that the server lacks, or null.
select string_agg($1::text || r.name, ', ')
  from unnest(array['owner', 'engine', 'login_maker', 'support', 'operations', 'finance', 'auditor', 'admin']) r (name)
 where to_regrole($1::text || r.name) is null
