-- What people have noted at a payment or a withdrawal, the newest first; null where the role does not read it.
select n.at_us, n.written_by, n.note
  from console.note n
 where n.kind in ('payment', 'withdrawal') and n.object_id = :operation_id
 order by n.at_us desc, n.note_id desc
 limit 50
