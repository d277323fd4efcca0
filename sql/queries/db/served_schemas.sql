-- The database's schema, and the oldest that a program may be built for. The column is missing before schema 82.
select coalesce(max(v.version), 0), coalesce(max((to_jsonb(v) ->> 'oldest_program')::int), max(v.version), 0)
  from tekil.schema_version v
