-- A page of the records of a file that could not be read.
select r.record_no, r.physical_line, r.why, encode(r.raw, 'base64') as raw, r.reason::text
  from console.settlement_reject r
 where r.file_id = :file_id::bigint
{{after}}
{{order}}
 limit :limit
--@ after older
   and r.record_no < :cursor_id::bigint
--@ after older_or_same
   and r.record_no <= :cursor_id::bigint
--@ after newer
   and r.record_no > :cursor_id::bigint
--@ after newer_or_same
   and r.record_no >= :cursor_id::bigint
--@ order newest
 order by r.record_no desc
--@ order oldest
 order by r.record_no
