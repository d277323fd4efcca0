-- Returns one of a file's due effects, if any, after waiting for the transaction that has it locked.
-- It locks a single row and holds nothing while it waits, so it cannot deadlock with an engine's batch.
select c.consequence_id from tekil.settlement_consequence c
 where c.consequence_id = (select d.consequence_id from tekil.settlement_consequence d
                            where d.file_id = $1 and d.state = 'pending' and d.next_at <= clock_timestamp() limit 1)
   for share
