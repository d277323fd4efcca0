-- Ends a file's import with its counts.
with summed as (delete from tekil.settlement_slice s where s.file_id = $1)
update tekil.settlement_file f set state = 'imported', inserted_count = $2, known_count = $3 where f.file_id = $1
