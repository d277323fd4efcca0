-- The bytes of each table with its indexes.
select c.relname, pg_total_relation_size(c.oid) from pg_class c where c.relnamespace = 'tekil'::regnamespace and c.relkind = 'r'
