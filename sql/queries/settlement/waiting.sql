-- Whether more is due now, of one file or of all.
select exists (select from tekil.settlement_consequence c
                where c.state = 'pending' and c.next_at <= clock_timestamp() and ($1::bigint is null or c.file_id = $1))
