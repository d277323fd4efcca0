-- The lines of an applied file ($1) whose effects wait because of an unread column.
select l.line_id, l.record_no, l.kind
  from tekil.settlement_consequence c join tekil.settlement_line l on l.line_id = c.line_id and l.file_id = c.file_id
 where c.file_id = $1 and c.state = 'pending' and l.unread_column is not null
