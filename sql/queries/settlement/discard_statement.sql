-- Deletes a portion of one staged bank statement, for the holder of the statements' lock. No row: there is none.
select tekil.discard_import(s.provider_id) from (select * from tekil.staged_statements() limit 1) s (provider_id)
