-- The texts that the views and functions were last built from.
select name, checksum from tekil.routine_source
