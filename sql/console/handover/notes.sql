-- The handover notes since the chosen time, newest first, and always the latest one.
select n.at_us, n.written_by, n.note
  from (select x.*, row_number() over (order by x.note_id desc) as position
          from (select * from console.note y where y.kind = 'handover' and y.object_id = 'shift' order by y.note_id desc limit 20) x) n
 where n.position = 1 or n.at_us >= :since_us::bigint
 order by n.position
