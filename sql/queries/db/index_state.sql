-- Whether the index is valid, and how to drop it. No row if it does not exist.
select i.indisvalid, 'drop index concurrently ' || i.indexrelid::regclass from pg_index i where i.indexrelid = to_regclass($1)
